using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Assignments.Pages;

/// <summary>What the form of an assignment offers, besides what is typed in it. A part that the form does not have is null.</summary>
public sealed record FormChoices(IReadOnlyList<string> Groups, IReadOnlyList<string> Teams, bool AreResultsReleased)
{
    public AssignmentCautions? Cautions { get; init; }

    public QuizChoices? Quiz { get; init; }

    public WorkChoices? Work { get; init; }

    /// <summary>The course with the class's own labs, for the titles of an exam's parts.</summary>
    public CourseContent? ClassContent { get; init; }

    public bool FoldsSemesterSettings { get; init; }
}

/// <summary>For a composed quiz: the user's banks, and the course with what the quiz takes from them.</summary>
public sealed record QuizChoices(IReadOnlyList<OfferedBank> Banks, CourseContent Content);

public sealed record OfferedBank(OpenBank Bank, IReadOnlyList<BankListEntry> Offered, int Drawable);

/// <summary>For a new assignment: the user's published labs, and the keys of the quizzes and labs that the class already has.</summary>
public sealed record WorkChoices(IReadOnlyList<LabDefinition> OwnLabs, IReadOnlySet<string> Assigned);

internal sealed class ReadFormChoices(
    ClassMembers members, ReadAssignmentWarnings warnings, BankAccess banks, ReadBank readBank, PublishedBanks published, LabCatalog labs,
    KafkaQuizDbContext database, TimeProvider time)
{
    public const int MaxOfferedPerBank = 500;

    /// <summary>The choices that every form has, and all that the one of offline work has.</summary>
    public async Task<FormChoices> ReadBasicAsync(
        ClassSeat seat, Assignment? assignment, AssignmentForm form, CancellationToken cancellationToken)
    {
        var learners = (await members.OfAsync(seat.Class.Id, cancellationToken))
            .Select(entry => entry.Member)
            .Where(member => member.IsEnrolledLearner())
            .ToList();
        return new(
            ListNames(learners.Select(member => member.GroupName), form.Options.Group),
            ListNames(learners.Select(member => member.Team), form.Options.Team),
            assignment is not null
                && await EarlierRelease.FindAsync(database, assignment, time.GetUtcNow(), cancellationToken) is not null);
    }

    public async Task<FormChoices> ReadAllAsync(
        HttpContext http, ClassSeat seat, Assignment? assignment, AssignmentForm form, FormErrors errors)
    {
        var (classId, cancellationToken) = (seat.Class.Id, http.RequestAborted);
        bool isComposed = assignment is null ? form.What == AssignmentForm.Composed : assignment.Kind == AssignmentKind.Quiz;
        bool hasParts = assignment is not null && form.Parts is not null;
        bool usesLateWork = errors.ContainsKey("closesAt") || errors.ContainsKey("late") || !string.IsNullOrEmpty(form.ClosesAt);
        return await ReadBasicAsync(seat, assignment, form, cancellationToken) with
        {
            Cautions = assignment is null ? null : await warnings.HandleAsync(seat, assignment.Id, cancellationToken),
            Quiz = isComposed ? await ReadQuizAsync(http, form.Questions ?? QuizPlanForm.Empty) : null,
            Work = assignment is null && !isComposed ? await ReadWorkAsync(http.User.UserId(), classId, cancellationToken) : null,
            ClassContent = hasParts ? await published.ForClassAsync(classId, cancellationToken) : null,
            FoldsSemesterSettings = !usesLateWork && await database.FoldsSemesterSettingsAsync(seat.Class, cancellationToken),
        };
    }

    /// <summary>The chosen name stays on offer even if nobody has it, as in a copied class.</summary>
    private static List<string> ListNames(IEnumerable<string> names, string? chosen) =>
    [
        .. names.Prepend(chosen ?? "").Where(name => name.Length > 0)
            .Distinct(StringComparer.OrdinalIgnoreCase).Order(StringComparer.CurrentCulture),
    ];

    private async Task<QuizChoices> ReadQuizAsync(HttpContext http, QuizPlanForm plan)
    {
        var offers = new List<OfferedBank>();
        foreach (var bank in await banks.ListAsync(http.User, http.RequestAborted))
        {
            string prefix = bank.Key + "/";
            var picked = plan.Picked.Where(id => id.StartsWith(prefix, StringComparison.Ordinal)).Select(id => id[prefix.Length..]);
            int limit = QuestionPicks.IsListed(http.Request, bank.Key) ? MaxOfferedPerBank : 0;
            var (offered, drawable) = await readBank.OfferAsync(bank, picked.ToList(), limit, http.RequestAborted);
            offers.Add(new(bank, offered, drawable));
        }

        var references = plan.Picked.Concat(plan.Parts.Where(part => !string.IsNullOrWhiteSpace(part.Count)).Select(part => part.Scope));
        return new(offers, await banks.ContentAsync(http.User, references, Array.Empty<string>(), http.RequestAborted));
    }

    private async Task<WorkChoices> ReadWorkAsync(Guid user, Guid classId, CancellationToken cancellationToken) => new(
        await labs.ListAssignableAsync(user, cancellationToken),
        await database.Set<Assignment>().Where(assignment => assignment.ClassId == classId)
            .Select(assignment => (assignment.Kind == AssignmentKind.Lab ? "lab:" : "quiz:") + assignment.Scope)
            .ToHashSetAsync(cancellationToken));
}
