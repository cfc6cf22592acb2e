using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Workbench;

namespace KafkaQuiz.Web.Features.Labs.Pictures;

/// <summary>The page of one record. The picture's script shows its content in a dialog.</summary>
internal static class RecordEndpoint
{
    public static void MapRecordRoute(this IEndpointRouteBuilder site) =>
        site.MapGet("/labs/{lab}/sessions/{session:guid}/record", ShowAsync).ExcludeFromDescription().RequireAuthorization();

    /// <summary>The address of a record's page, below the session's path.</summary>
    public static string Address(string path, string topic, int partition, long offset) =>
        $"{path}/record?topic={Uri.EscapeDataString(topic)}&partition={partition}&offset={offset}";

    private static async Task<IResult> ShowAsync(
        HttpContext http, string lab, Guid session, string? topic, int? partition, long? offset,
        WorkPractice work, CancellationToken cancellationToken)
    {
        if (topic is null || partition is not { } index || offset is not { } at || at < 0) return TypedResults.NotFound();
        if (http.User.FindUserId() is not { } learner || await work.FindAsync(learner, session, cancellationToken) is not { } bench)
            return TypedResults.NotFound();
        if (new PictureVeil(bench.Asked).HidesRecords) return TypedResults.NotFound();
        if (await bench.Bench.ClusterAsync() is not { } cluster) return TypedResults.NotFound();

        // Kafka's own topics are not drawn, and their records would show commits and coordinators.
        var found = (await cluster.LookAsync()).Topics.FirstOrDefault(candidate => candidate.Name == topic && !candidate.IsInternal);
        if (found?.Partitions.ElementAtOrDefault(index) is not { } log) return TypedResults.NotFound();
        var record = await cluster.ReadRecordAsync(topic, index, at);
        var records = await ClusterRecords.OpenToDecodeAsync(cluster, record?.Record.Key, record?.Record.Value);
        return RecordPage.Render(new()
        {
            Topic = topic,
            Partition = log,
            Offset = at,
            Stored = record,
            DecodedKey = records.Decode(record?.Record.Key, isKey: true),
            DecodedValue = records.Decode(record?.Record.Value, isKey: false),
            Path = $"{LabPages.Address(lab)}/sessions/{session}",
            Back = LabPages.Address(lab),
        });
    }
}
