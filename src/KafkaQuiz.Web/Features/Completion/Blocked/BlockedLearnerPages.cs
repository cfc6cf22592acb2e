using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Completion.OfClasses.Pages;

namespace KafkaQuiz.Web.Features.Completion.Blocked;

/// <summary>The inbox with the row of <see cref="BlockedLearners"/> open.</summary>
internal static class BlockedLearnerPages
{
    public static void Map(IEndpointRouteBuilder classes) => classes.MapGet("{id:guid}/completion/blocked", ShowAsync);

    public static string Address(Guid classId) => ClassCompletionPages.Address(classId) + "/blocked";

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, ClassCompletionReport report, CancellationToken cancellationToken)
    {
        var query = new ClassCompletionQuery(Search: null, Group: null, BlockedLearners.State, Sort: null, Page: null);
        return await report.HandleAsync(http.User, id, query, cancellationToken) is { } table
            ? BlockedLearnersPage.Render(table)
            : TypedResults.NotFound();
    }
}
