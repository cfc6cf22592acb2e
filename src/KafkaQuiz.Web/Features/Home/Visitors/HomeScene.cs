using System.Collections.Concurrent;
using System.Text.Json;
using KafkaQuiz.Web.Features.Labs.Pictures;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Home.Visitors;

/// <summary>The recorded scene of a visitor's home. A lab's own code draws and explains it, once for each language.</summary>
internal static class HomeScene
{
    private static readonly ConcurrentDictionary<string, IReadOnlyList<string>> Rendered = new();

    public static List<SceneFrame> ReadFrames()
    {
        using var json = typeof(HomeScene).Assembly.GetManifestResourceStream("home-scene.json")!;
        return JsonSerializer.Deserialize<List<SceneFrame>>(json)!;
    }

    /// <returns>The HTML of each frame, in the reader's language.</returns>
    public static async Task<IReadOnlyList<string>> RenderAsync(IServiceProvider services)
    {
        if (Rendered.TryGetValue(Language.Current, out var cached)) return cached;

        var frames = ReadFrames();
        var colours = KeyColours.None.For(frames[^1].Logs.Values.SelectMany(log => log));
        var pictures = new PictureSource();
        // The first frame is explained by its difference from the cluster without the topic.
        pictures.DrawWithoutRecords(frames[0].Cluster with { Change = -1, Topics = [] });

        var html = new List<string>();
        foreach (var frame in frames)
        {
            string topic = frame.Cluster.Topics[0].Name;
            var drawing = pictures.DrawWithoutRecords(frame.Cluster) with
            {
                ReplicaRecords = frame.Logs.ToDictionary(log => (topic, 0, log.Key), log => log.Value),
                Colours = colours,
            };
            html.Add(await Fragment.RenderAsync(services, ScenePicture.Of(drawing, frame.Command)));
        }

        return Rendered[Language.Current] = html;
    }
}
