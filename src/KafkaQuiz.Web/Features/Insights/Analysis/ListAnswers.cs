using System.Globalization;
using KafkaQuiz.Data.Analysis;

namespace KafkaQuiz.Web.Features.Insights.Analysis;

/// <summary>Which answers behind a figure are shown.</summary>
/// <param name="Option">Number of an option, from 1; <c>none</c> for who answered nothing; null for all.</param>
/// <param name="Value">A value of a parameter, <c>days:7</c>; null for all.</param>
public sealed record AnswerFilter(string? Option, string? Value);

/// <summary>A page of answers.</summary>
/// <param name="Answers">The answers to the question, of which these are some.</param>
/// <param name="Shown">At most <see cref="ListAnswers.PageSize"/>, the newest first.</param>
/// <param name="Total">How many there are on all pages.</param>
/// <param name="Page">From 1.</param>
/// <param name="Option">The option that they chose, where one was asked for.</param>
public sealed record AnswerPage(QuestionAnswers Answers, IReadOnlyList<ShownAnswer> Shown, int Total, int Page, AnswerOption? Option)
{
    /// <summary>What could be chosen, and by whom it was.</summary>
    internal AnswerOptions Options { get; init; } = new(null, []);
}

/// <summary>Lists the answers behind a figure, without who gave them.</summary>
internal sealed class ListAnswers(ReadQuestionAnswers reader)
{
    public const int PageSize = 50;

    /// <param name="questionId">Full id.</param>
    /// <param name="source">Which answers.</param>
    /// <param name="rule">Which attempt of each learner.</param>
    /// <param name="assignment">As for <see cref="ReadQuestionAnswers.HandleAsync"/>.</param>
    /// <param name="version">As for <see cref="ReadQuestionAnswers.HandleAsync"/>.</param>
    /// <param name="filter">Which of them.</param>
    /// <param name="page">From 1.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    /// <returns>Null where there is no such question, version or option.</returns>
    public async Task<AnswerPage?> HandleAsync(
        string questionId, AnswerSource source, AttemptRule rule, Assignment? assignment, string? version, AnswerFilter filter, int page, CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(questionId, source, rule, assignment, version, cancellationToken) is not { } answers) return null;
        IEnumerable<ShownAnswer> shown = answers.Given;
        var options = new AnswerOptions(answers.Question, answers.Given);
        AnswerOption? option = null;
        if (filter.Option == "none") shown = shown.Where(answer => answer.Response.IsEmpty);
        else if (filter.Option is { Length: > 0 } number)
        {
            if (!int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out int place) || place < 1 || place > options.All.Count) return null;
            option = options.All[place - 1];
            shown = shown.Where(answer => options.Chose(answer.Attempt, place - 1));
        }

        if (filter.Value?.Split(':', 2) is [var name, var value])
            shown = shown.Where(answer => answer.Variant.Head.Values.TryGetValue(name, out var drawn) && drawn.ToString() == value);
        ShownAnswer[] all = [.. shown.OrderByDescending(answer => answer.SubmittedAt).ThenByDescending(answer => answer.Attempt)];
        page = Math.Clamp(page, 1, Math.Max(1, (all.Length + PageSize - 1) / PageSize));
        return new(answers, [.. all.Skip((page - 1) * PageSize).Take(PageSize)], all.Length, page, option) { Options = options };
    }
}
