using System.Security.Claims;
using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Operations.Regrades;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Grades.Regrades;

/// <summary>What a regrade would change of one learner's work, or why it would leave it.</summary>
/// <param name="Learner">Id of the user.</param>
/// <param name="Work">The attempt, or the lab's evaluation.</param>
/// <param name="At">When it was handed in or seen.</param>
/// <param name="Was">Points now: of the question, or of the lab.</param>
/// <param name="Is">Points after it.</param>
/// <param name="Max">Points to be had.</param>
/// <param name="Unlike">Why it is left; null where it is graded.</param>
public sealed record RegradeChange(Guid Learner, Guid Work, DateTimeOffset At, Fraction Was, Fraction Is, Fraction Max, LocalizedText? Unlike)
{
    /// <summary>Points of the whole attempt after it; null for a lab, and while the attempt runs.</summary>
    public Fraction? Total { get; init; }

    /// <summary>A chapter quiz that was not passed would be.</summary>
    public bool Passes { get; init; }

    /// <summary>The share of a lab's points to which lost data would limit the attempt; null if none would.</summary>
    internal Fraction? LossCap { get; init; }
}

/// <summary>A dry run.</summary>
/// <param name="Run">The regrade; it is not stored.</param>
/// <param name="Changes">Everything that would have other points or cannot be graded, the oldest first.</param>
/// <param name="Same">Works that would be graded and keep their points.</param>
/// <param name="Page">From 1.</param>
public sealed record RegradePreview(RegradeRun Run, IReadOnlyList<RegradeChange> Changes, int Same, int Page)
{
    public const int PageSize = 100;

    /// <summary>What the learners of this page are called.</summary>
    public required IReadOnlyDictionary<Guid, string> Names { get; init; }

    /// <summary>The student numbers of those of them who have one.</summary>
    public IReadOnlyDictionary<Guid, string> Numbers { get; init; } = new Dictionary<Guid, string>();

    /// <summary>The results of assignments that the works of this page belong to; of a lab only where one class is looked at.</summary>
    public required IReadOnlyDictionary<Guid, ResultForecast> Results { get; init; }

    public int Raised => Changes.Count(change => change.Is > change.Was);

    public int Lowered => Changes.Count(change => change.Is < change.Was);

    public int Unlike => Changes.Count(change => change.Unlike is not null);

    public int Pages => PagesOf(Changes.Count);

    public IEnumerable<RegradeChange> Shown => Changes.Skip((Page - 1) * PageSize).Take(PageSize);

    internal static int PagesOf(int count) => Math.Max(1, (count + PageSize - 1) / PageSize);
}

/// <summary>Shows for each learner what a regrade would change. Nothing is written.</summary>
internal sealed class PreviewRegrade(
    RegradeAccess access, KafkaQuizDbContext database, IDatabaseReader reader, RegradeContent contents, ShownVariants variants, ShownFigures figures, LearnerNames names,
    ForecastResults forecast, ExamineeKeys keys)
{
    /// <param name="user">Who asks.</param>
    /// <param name="form">What would be graded again.</param>
    /// <param name="page">From 1.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<ClassAnswer<RegradePreview>> HandleAsync(ClaimsPrincipal user, RegradeForm form, int? page, CancellationToken cancellationToken)
    {
        if (!await access.MayAsync(user, form.Class, cancellationToken)) return new Missing();
        var content = await contents.ForFormAsync(user, form, cancellationToken);
        var run = new RegradeRun { At = DateTimeOffset.MaxValue };
        if (form.Fill(run, content) is { Count: > 0 } errors) return errors;
        if (await keys.WithholdsAsync(user, run.Subject, cancellationToken)) return new FormErrors("question", ExamineeKeys.Refusal);
        var (changes, same) = run.Kind == RegradeKind.Lab ? await EvaluationsAsync(run, content, cancellationToken) : await AnswersAsync(run, content, cancellationToken);
        int at = Math.Clamp(page ?? 1, 1, RegradePreview.PagesOf(changes.Count));
        var shown = changes.Skip((at - 1) * RegradePreview.PageSize).Take(RegradePreview.PageSize).ToList();
        var totals = new Dictionary<Guid, Fraction>();
        foreach (var change in changes)
            if (change.Total is { } total) totals[change.Work] = total;
        List<Guid> learners = [.. shown.Select(change => change.Learner).Distinct()];
        return new RegradePreview(run, changes, same, at)
        {
            Names = await names.OfAsync(run.ClassId, learners, cancellationToken),
            Numbers = await names.NumbersAsync(run.ClassId, learners, cancellationToken),
            Results = run is { Kind: RegradeKind.Lab, ClassId: { } classId }
                ? await OfLabAsync(run, classId, changes, shown, cancellationToken)
                : await forecast.OfAsync([.. shown.Where(change => change.Total is not null).Select(change => change.Work)], totals, cancellationToken),
        };
    }

    private async Task<IReadOnlyDictionary<Guid, ResultForecast>> OfLabAsync(
        RegradeRun run, Guid classId, List<RegradeChange> changes, List<RegradeChange> shown, CancellationToken cancellationToken)
    {
        var shares = changes.Where(change => change.Unlike is null).ToDictionary(change => change.Work, change => change.Is / change.Max);
        var lossCaps = changes.Where(change => change.Unlike is null).ToDictionary(change => change.Work, change => change.LossCap);
        List<Guid> learners = [.. shown.Select(change => change.Learner).Distinct()];
        var results = await forecast.OfLabAsync(classId, run.Subject, learners, shares, lossCaps, cancellationToken);
        return shown.Where(change => results.ContainsKey(change.Learner)).ToDictionary(change => change.Work, change => results[change.Learner]);
    }

    private async Task<(List<RegradeChange> Changes, int Same)> AnswersAsync(RegradeRun run, CourseContent content, CancellationToken cancellationToken)
    {
        var question = content.Question(run.Subject);
        var figure = question is null ? null : figures.Of(question);
        if (question is { Info.IsOwn: true })
            figure = await database.Set<ShownFigure>().AsNoTracking().SingleOrDefaultAsync(row => row.ContentHash == run.ContentHash, cancellationToken);
        var judge = new AnswerJudge(run, question, figure);
        var (answers, derived) = await reader.ReadAsync(
            async state =>
            {
                var found = await RegradeReads.AnswersAsync(state, run);
                var decisions = new DecisionsInForce(state, variants, content) { Applying = judge };
                var grades = new List<DerivedGrade>(found.Count);
                foreach (var answer in found) grades.Add(await decisions.DeriveAsync(answer));
                return (found, grades);
            },
            cancellationToken);
        var pass = Fraction.Of(content.Course.Completion.ChapterPass);
        var changes = new List<RegradeChange>();
        int same = 0;
        foreach (var (at, answer) in answers.Index())
        {
            var mark = derived[at];
            var (was, max) = (Fraction.Parse(answer.Grade.Fraction), Fraction.Parse(answer.Grade.MaxPoints));
            var share = mark.Unlike is null ? mark.Points.Share : was;
            if (mark.Unlike is null && share == was)
            {
                same++;
                continue;
            }

            var change = new RegradeChange(answer.LearnerId, answer.Grade.AttemptId, answer.SubmittedAt ?? answer.StartedAt, was * max, share * max, max, mark.Unlike);
            if (mark.Unlike is null && answer.Points is { } points)
            {
                var (before, all) = (Fraction.Parse(points), Fraction.Parse(answer.MaxPoints));
                var total = before + change.Is - change.Was;
                bool passesNow = answer.Kind == AttemptKind.ChapterQuiz
                    && !GradeRounding.Reaches(before / all, pass)
                    && GradeRounding.Reaches(total / all, pass);
                change = change with { Total = total, Passes = passesNow };
            }

            changes.Add(change);
        }

        return (changes, same);
    }

    private async Task<(List<RegradeChange> Changes, int Same)> EvaluationsAsync(RegradeRun run, CourseContent content, CancellationToken cancellationToken)
    {
        var (found, all) = await new LabRegrader(database, content.Lab(run.Subject)).FindAsync(run.Subject, run.ClassId, cancellationToken);
        List<RegradeChange> changes =
        [
            .. from one in found
               where !(run.NeverLower && one.IsLower)
               let given = Fraction.Of(one.Given.Points)
               select new RegradeChange(
                   one.Learner, one.Evaluation, one.TakenAt, given, one.Lacks.Count > 0 ? given : Fraction.Of(one.Verdict.Points), Fraction.Of(one.Verdict.MaxPoints),
                   WhySkipped(one))
               {
                   LossCap = one.Verdict.LossCap is { } cap ? Fraction.Of(cap) : null,
               },
        ];
        return (changes, all - changes.Count);
    }

    private static LocalizedText? WhySkipped(RegradedEvaluation evaluation) => evaluation switch
    {
        { HasOtherStart: true } => new("준비 내용이나 변수 값이 지금과 다른 버전으로 실습했습니다.", "The learner's version had another setup or other values."),
        { Lacks.Count: > 0 } => new("저장된 채점 근거로는 새 검사를 판정할 수 없습니다.", "The stored evidence is not enough for the new checks."),
        _ => null,
    };
}
