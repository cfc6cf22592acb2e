using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Lti.Sync;
using Microsoft.AspNetCore.WebUtilities;

namespace KafkaQuiz.Web.Features.Lti.Grades;

/// <summary>The results of a whole column, by subject.</summary>
/// <param name="BySubject">A learner may appear on several pages.</param>
/// <param name="IsPaged">Whether it took several pages, between which rows can move, so that one is on none of them.</param>
internal sealed record ColumnResults(ILookup<string, PlatformResult> BySubject, bool IsPaged)
{
    /// <summary>A row that appears twice has taken the place of another.</summary>
    public bool HasSkippedRows { get; } = IsPaged && BySubject.Any(rows => rows.Count() > 1);
}

/// <summary>Reads one column's results from the LMS, for one round, and evens out the differences between platforms.</summary>
internal sealed class ResultReader(LmsServices services, GradeRound round, LtiLineItem column)
{
    private const string MediaType = "application/vnd.ims.lis.v2.resultcontainer+json";

    /// <summary>Canvas returns ten results a page unless it is asked for more.</summary>
    private const string PageSize = "100";

    private Task<double?>? _currentMaximum;

    private string Url => GradeColumns.ServiceUrl(column, "results");

    private bool IsMoodle => column.Url.Contains("/mod/lti/services.php/", StringComparison.Ordinal);

    public async Task<ColumnResults> ReadColumnAsync(CancellationToken cancellationToken)
    {
        // Moodle returns all results at once. Asked for a limit, it writes a Link header that is not valid.
        string url = IsMoodle ? Url : QueryHelpers.AddQueryString(Url, "limit", PageSize);
        var (results, pages) = await ReadAsync(url, cancellationToken);
        return new ColumnResults(results.ToLookup(result => result.Subject), IsPaged: pages > 1);
    }

    /// <returns>Null if the LMS has no result for the learner.</returns>
    public async Task<PlatformResult?> ReadCellAsync(string subject, CancellationToken cancellationToken)
    {
        var (results, _) = await ReadAsync(QueryHelpers.AddQueryString(Url, "user_id", subject), cancellationToken);
        return results.FindLast(result => result.Subject == subject);
    }

    private async Task<(List<PlatformResult> Results, int Pages)> ReadAsync(string url, CancellationToken cancellationToken)
    {
        var pages = await services.GetPagesAsync(round.Registration, ReconcileResults.Scope, url, MediaType, cancellationToken);
        var results = pages.SelectMany(page => page.RequiredItems()).Select(PlatformResult.Parse).OfType<PlatformResult>().ToList();

        // Moodle's resultScore is out of the column's current maximum, but its resultMaximum is the one at the time of grading.
        if (IsMoodle && results.Exists(result => result.Score is not null))
        {
            _currentMaximum ??= ReadCurrentMaximumAsync(cancellationToken);
            if (await _currentMaximum is { } maximum) results = results.ConvertAll(result => result with { Maximum = maximum });
        }

        return (results, pages.Count);
    }

    /// <returns>Null if the LMS does not show the column.</returns>
    private async Task<double?> ReadCurrentMaximumAsync(CancellationToken cancellationToken)
    {
        if (GradeColumns.FindReadScope(round.Course) is not { } scope) return null;
        try
        {
            var pages = await services.GetPagesAsync(round.Registration, scope, column.Url, GradeColumns.ItemType, cancellationToken);
            return PlatformResult.ReadNumber(pages[0], "scoreMaximum") is > 0 and var maximum ? maximum : null;
        }
        catch (LmsException error) when (error.Problem is not (LmsProblem.Unavailable or LmsProblem.RateLimited))
        {
            // The results as Moodle gave them still protect a teacher's edits.
            return null;
        }
    }
}
