using System.Security.Claims;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>What the presenter can choose from.</summary>
/// <param name="Section">The current section.</param>
/// <param name="Questions">Those of the section, or of the chosen bank.</param>
/// <param name="Asked">The ids of the questions that the class has had in a lesson.</param>
/// <param name="Banks">The presenter's banks.</param>
/// <param name="Labs">The labs that the room can be called to.</param>
/// <param name="OpenWork">The scopes, such as lab ids, of the assignments that take work now, late or not.</param>
/// <param name="Exams">The exams of the class.</param>
public sealed record LessonMenu(
    string Section,
    IReadOnlyList<QuestionVariant> Questions,
    IReadOnlySet<string> Asked,
    IReadOnlyList<OpenBank> Banks,
    IReadOnlyList<LabDefinition> Labs,
    IReadOnlySet<string> OpenWork,
    IReadOnlyList<Assignment> Exams)
{
    /// <summary>The ids of the labs whose work no longer counts.</summary>
    internal IReadOnlyList<string> ClosedLabs { get; init; } = [];

    /// <summary>The quizzes that the room can be called to.</summary>
    internal IReadOnlyList<Assignment> Quizzes { get; init; } = [];

    /// <summary>Those that an instructor can reopen for the room.</summary>
    internal IReadOnlyList<Assignment> ClosedQuizzes { get; init; } = [];
}

/// <summary>Decides what a lesson may use. It never offers what would give an exam away. The caller has checked access.</summary>
internal sealed class LessonCatalog(
    KafkaQuizDbContext database, IDatabaseReader reader, CurrentCourse course, BankAccess banks, LabCatalog labs,
    ExamineeKeys examineeKeys, ShownVariants variants, TimeProvider time)
{
    /// <summary>A larger bank is narrowed down by searching.</summary>
    public const int MaxListed = 100;

    public async Task<LessonMenu> ReadMenuAsync(
        ClaimsPrincipal user, Lesson lesson, string? bank, string? search, CancellationToken cancellationToken)
    {
        var classId = lesson.ClassId;
        bool hasSection = course.Content.FindSection(lesson.Section) is not null;
        string section = hasSection ? lesson.Section : await SuggestSectionAsync(classId, cancellationToken);
        var questions = await ListQuestionsAsync(user, classId, bank ?? section, cancellationToken);
        var found = questions.Where(question => question.Info.Ask.Shown().Contains(search ?? "", StringComparison.OrdinalIgnoreCase));
        var asked = database.Set<LessonPoll>().Where(poll => poll.ClassId == classId).Select(poll => poll.QuestionId);
        var now = time.GetUtcNow();
        var open = (await ListAssignmentsAsync(classId, cancellationToken))
            .Where(work => !work.IsDraft && AssignmentTimes.Of(work, null).IsOpen(now));
        return new(
            section,
            [.. found.Take(MaxListed).Select(question => Draw(question, classId))],
            await asked.ToHashSetAsync(cancellationToken),
            await banks.ListAsync(user, cancellationToken),
            await ListLabsAsync(classId, cancellationToken),
            open.Select(work => work.Scope).ToHashSet(),
            await ListExamsAsync(classId, cancellationToken))
        {
            ClosedLabs = (await ListClosedLabsAsync(classId, cancellationToken)).ConvertAll(lab => lab.Scope),
            Quizzes = await ListQuizzesAsync(classId, cancellationToken),
            ClosedQuizzes = (await ListAssignmentsAsync(classId, cancellationToken))
                .FindAll(work => work.Kind != AssignmentKind.Lab && IsForRoom(work) && AssignmentTimes.Of(work, null).IsOver(now)),
        };
    }

    /// <returns>Null if the question is not offered.</returns>
    public async Task<QuestionVariant?> DrawAsync(ClaimsPrincipal user, Guid classId, string id, CancellationToken cancellationToken)
    {
        var offered = await ListQuestionsAsync(user, classId, id.Split('/')[0], cancellationToken);
        return offered.Find(question => question.Id == id) is { } found ? Draw(found, classId) : null;
    }

    public async Task<List<LabDefinition>> ListLabsAsync(Guid classId, CancellationToken cancellationToken)
    {
        var exams = await ListUnfinishedExamsAsync(classId, cancellationToken);
        var now = time.GetUtcNow();
        var opened = (await ListAssignmentsAsync(classId, cancellationToken)).FindAll(work => !work.IsDraft && !(work.OpensAt > now));
        var own = (await labs.ListAssignedAsync(classId, cancellationToken)).Where(lab => opened.Exists(work => work.HasLab(lab.Id)));
        var all = own.Concat(course.Content.Full.Labs).DistinctBy(lab => lab.Id);
        return [.. all.Where(lab => !exams.Exists(exam => exam.HasLab(lab.Id)))];
    }

    /// <summary>For each assigned lab of which all assignments have closed, the one that closed last, and an exam only if there is no other.</summary>
    public async Task<List<Assignment>> ListClosedLabsAsync(Guid classId, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var closed =
            from work in await ListAssignmentsAsync(classId, cancellationToken)
            where work.Kind == AssignmentKind.Lab && !work.IsDraft
            group work by work.Scope into ofLab
            where ofLab.All(one => AssignmentTimes.Of(one, null).IsOver(now))
            select ofLab.OrderBy(one => (!one.IsExam(), one.ClosesAt)).Last();
        return [.. closed];
    }

    /// <summary>The quizzes that are open to the whole class, because a lesson calls all sections. Exams have their own stage.</summary>
    public async Task<List<Assignment>> ListQuizzesAsync(Guid classId, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        return (await ListAssignmentsAsync(classId, cancellationToken)).FindAll(work =>
            work.Kind != AssignmentKind.Lab && IsForRoom(work) && AssignmentTimes.Of(work, null).IsOpen(now));
    }

    /// <summary>Whether it is a published lab, or a published quiz for the whole class, and no exam.</summary>
    public static bool IsForRoom(Assignment work) => !work.IsDraft && !work.IsExam() && work is
    { Kind: AssignmentKind.Lab } or { Kind: AssignmentKind.Quiz or AssignmentKind.ChapterQuiz, AudienceGroup: "", AudienceTeam: "" };

    public async Task<List<Assignment>> ListExamsAsync(Guid classId, CancellationToken cancellationToken) =>
        (await ListAssignmentsAsync(classId, cancellationToken)).FindAll(assignment => assignment.IsExam() && !assignment.IsDraft);

    /// <summary>The list shows the variant that will be asked.</summary>
    private QuestionVariant Draw(Question question, Guid classId) =>
        variants.Draw(question, BitConverter.ToUInt64(classId.ToByteArray(), startIndex: 8));

    private async Task<List<Question>> ListQuestionsAsync(
        ClaimsPrincipal user, Guid classId, string sectionOrBank, CancellationToken cancellationToken)
    {
        var content = await banks.ContentAsync(user, [sectionOrBank], Array.Empty<string>(), cancellationToken);
        var questions = content.Bank(sectionOrBank).Where(question => question.Kind != QuestionKind.Essay).ToList();
        var ids = questions.ConvertAll(question => question.Id);
        var reserved = await examineeKeys.WithheldInLessonAsync(user, classId, ids, cancellationToken);
        return questions.FindAll(question => !reserved.Contains(question.Id));
    }

    private async Task<List<Assignment>> ListUnfinishedExamsAsync(Guid classId, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var unfinished = new List<Assignment>();
        foreach (var exam in (await ListAssignmentsAsync(classId, cancellationToken)).Where(assignment => assignment.IsExam()))
        {
            if (await reader.ReadAsync(state => OpenExams.IsOpenForAnybodyAsync(state, exam, now), cancellationToken)) unfinished.Add(exam);
        }

        return unfinished;
    }

    /// <summary>The section of the work that is due next, or else the first of the course.</summary>
    private async Task<string> SuggestSectionAsync(Guid classId, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var content = course.Content;
        var upcoming =
            from assignment in await ListAssignmentsAsync(classId, cancellationToken)
            where !assignment.IsDraft && !(assignment.DueAt < now)
            orderby assignment.DueAt ?? DateTimeOffset.MaxValue
            from section in content.Full.Course.Sections
            where section.Id == content.Lab(assignment.Scope)?.Section || section.Id.Split('.')[0] == assignment.Scope
            select section;
        return upcoming.Concat(content.Course.Sections).First().Id;
    }

    /// <summary>With drafts, because the draft of an exam already reserves its questions or its lab.</summary>
    public Task<List<Assignment>> ListAssignmentsAsync(Guid classId, CancellationToken cancellationToken) =>
        database.Set<Assignment>().AsNoTracking()
            .Where(assignment => assignment.ClassId == classId && assignment.Kind != AssignmentKind.Offline)
            .OrderBy(assignment => assignment.CreatedAt)
            .ToListAsync(cancellationToken);
}
