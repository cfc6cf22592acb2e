using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes;

/// <summary>
/// Decides who may get a question or see its key while an exam needs it. Drawing, results, exports, printing and copying all ask here.
/// The rules are tabulated in docs/guides/en/exams.md.
/// </summary>
public static class QuestionAvailability
{
    private const string ClassWorkOfLearner =
        """
        SELECT assignment."ClassId", assignment."Id", item."AttemptId", item."QuestionId" FROM "Attempts" AS attempt
        JOIN "AssignedAttempts" AS assigned ON assigned."AttemptId" = attempt."Id"
        JOIN "Assignments" AS assignment ON assignment."Id" = assigned."AssignmentId"
        JOIN "AttemptItems" AS item ON item."AttemptId" = attempt."Id"
        WHERE attempt."LearnerId" = @p1
        """;

    private const string ClassesOfLearner =
        $"""SELECT member."ClassId" FROM "ClassMembers" AS member WHERE member."UserId" = @p1 AND {Enrolments.IsLearnerSql}""";

    /// <summary>What an attempt, a preview or a printed paper of the assignment avoids drawing.</summary>
    public static async ValueTask<ReservedQuestions> ReservedAsync(IReadTransaction database, Assignment assignment, DateTimeOffset now)
    {
        var plan = QuizPlan.Read(assignment.Questions);
        if (assignment.Kind == AssignmentKind.Quiz && plan.Parts.Count == 0) return ReservedQuestions.None;
        var scopes = plan.Parts.Select(part => part.Scope);
        return new(assignment, await PendingExams.ForClassAsync(database, assignment.ClassId, scopes, Guid.Empty, now));
    }

    /// <summary>
    /// The questions that a learner may neither practise nor see in any result, because an exam that has opened asks them. Before the
    /// opening, gaps in their practice would only show which of the course's public questions to look up.
    /// </summary>
    /// <inheritdoc cref="HeldResults.OfExamineeAsync" path="/param"/>
    public static ValueTask<IReadOnlySet<string>> HiddenEverywhereAsync(
        IReadTransaction database, Guid learner, Guid attempt, DateTimeOffset now) =>
        HeldResults.QuestionsAsync(database, learner, attempt, now);

    /// <summary>What practice and review do not draw: the questions that are hidden everywhere, and those of <see cref="OpenQuizzes"/>.</summary>
    /// <inheritdoc cref="HeldResults.OfExamineeAsync" path="/param"/>
    public static async ValueTask<IReadOnlySet<string>> HiddenInPracticeAsync(
        IReadTransaction database, Guid learner, Guid attempt, DateTimeOffset now)
    {
        var (inExams, inQuizzes) = await database.BatchAsync(
            () => HiddenEverywhereAsync(database, learner, attempt, now),
            () => OpenQuizzes.QuestionsAsync(database, learner, attempt, now));
        return inExams.Concat(inQuizzes).ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>
    /// What a level check does not ask: the questions that are hidden everywhere, and those that the draws of the learner's classes avoid.
    /// The check must leave out many others too, or the gaps would show what an exam has picked.
    /// </summary>
    public static async ValueTask<IReadOnlySet<string>> ReservedInLevelCheckAsync(
        IReadTransaction database, Guid learner, DateTimeOffset now)
    {
        var reserved = (await HiddenEverywhereAsync(database, learner, Guid.Empty, now)).ToHashSet(StringComparer.Ordinal);
        var classes = await database.QueryAsync(ClassesOfLearner, row => row.GetGuid(0), learner);
        if (classes.Count == 0) return reserved;

        var exams = await PendingExams.ForExamineeAsync(database, learner, now);
        foreach (var classId in classes) exams.AddRange(await PendingExams.ForClassAsync(database, classId, [], Guid.Empty, now));
        reserved.UnionWith(exams.SelectMany(exam => exam.Plan.Picked));
        return reserved;
    }

    /// <summary>
    /// Which of these questions the result of an assignment hides as well, because a pending exam may ask them. The assignment may be
    /// such an exam itself.
    /// </summary>
    public static ValueTask<HashSet<string>> HiddenInClassWorkAsync(
        IReadTransaction database, Guid learner, Guid classId, Guid assignmentId, IReadOnlyCollection<string> questions, DateTimeOffset now) =>
        HiddenInClassWorkAsync(database, learner, new AssignedPlace(classId, assignmentId, DueAt: null, ClosesAt: null), questions, now);

    /// <summary>The same for an attempt, by how much its own release shows.</summary>
    public static async ValueTask<HashSet<string>> HiddenInClassWorkAsync(
        IReadTransaction database, Guid learner, AssignedPlace place, IReadOnlyCollection<string> questions, DateTimeOffset now)
    {
        var exams = await PendingExams.ForClassAsync(database, place.ClassId, questions, learner, now);
        if (place.ReleaseLevel < ReleaseLevel.Keys) exams.RemoveAll(exam => exam.HidesOnlyKeys);
        return [.. questions.Where(question => exams.Exists(exam => exam.Hides(question, place.AssignmentId)))];
    }

    /// <summary>Whether a released assignment hides its own questions from a learner, because they can attempt it again.</summary>
    internal static async ValueTask<bool> IsStillToSitAsync(IReadTransaction database, Guid learner, Guid assignment, DateTimeOffset now) =>
        (await PendingExams.StillToSitAsync(database, learner, now)).Exists(exam => exam.Id == assignment && !exam.ShowsOwnResults);

    /// <summary>Both rules for all of a learner's attempts: whether an attempt, by its id, hides even the points of a question.</summary>
    public static async ValueTask<Func<Guid, string, bool>> HiddenInAttemptsAsync(
        IReadTransaction database, Guid learner, DateTimeOffset now)
    {
        var everywhere = await HiddenEverywhereAsync(database, learner, Guid.Empty, now);
        var items = await database.QueryAsync(
            ClassWorkOfLearner,
            row => (Class: row.GetGuid(0), Assignment: row.GetGuid(1), Attempt: row.GetGuid(2), Question: row.GetString(3)),
            learner);
        var inClassWork = new HashSet<(Guid, string)>();
        foreach (var ofClass in items.GroupBy(item => item.Class))
        {
            var exams = await PendingExams.ForClassAsync(database, ofClass.Key, ofClass.Select(item => item.Question), learner, now);
            exams.RemoveAll(exam => exam.HidesOnlyKeys);
            var hidden = ofClass.Where(item => exams.Exists(exam => exam.Hides(item.Question, item.Assignment)));
            inClassWork.UnionWith(hidden.Select(item => (item.Attempt, item.Question)));
        }

        return (attempt, question) => everywhere.Contains(question) || inClassWork.Contains((attempt, question));
    }

    /// <summary>
    /// Which of these questions a class's lesson may not show, on the projector or on a learner's device: those that its draws avoid,
    /// and those that any class's open exam withholds from everybody. Teaching that exam exempts a presenter, but not their room.
    /// </summary>
    internal static async ValueTask<HashSet<string>> HiddenFromRoomAsync(
        IReadTransaction database, Guid classId, IReadOnlyCollection<string> questions, DateTimeOffset now)
    {
        var exams = await PendingExams.ForClassAsync(database, classId, questions, Guid.Empty, now);
        var (unfinished, withheld) = await database.BatchAsync(
            () => PendingExams.UnfinishedAsync(database, classId, now),
            () => OpenExams.QuestionsAsync(database, Guid.Empty, Guid.Empty, now));
        exams.AddRange(unfinished);
        return [.. questions.Where(question => withheld.Contains(question) || exams.Exists(exam => exam.MayAsk(question)))];
    }

    /// <summary>
    /// The same for the projector, which everybody sees. It also hides what any one learner of the room has drawn in another class's exam.
    /// </summary>
    internal static async ValueTask<HashSet<string>> HiddenOnProjectorAsync(
        IReadTransaction database, Guid classId, IReadOnlyCollection<string> questions, DateTimeOffset now)
    {
        var hidden = await HiddenFromRoomAsync(database, classId, questions, now);
        hidden.UnionWith(questions.Intersect(await HeldResults.OfRoomAsync(database, classId, now)));
        return hidden;
    }

    /// <summary>
    /// The questions that somebody may not see even as staff, because they sit an exam with them in another class. Those of the exam
    /// pool that their exams may draw are among them.
    /// </summary>
    public static async ValueTask<IReadOnlySet<string>> HiddenFromStaffAsync(
        IReadTransaction database, Guid user, IReadOnlyList<Question> examPool, DateTimeOffset now)
    {
        var (opened, exams) = await database.BatchAsync(
            () => HeldResults.OfExamineeAsync(database, user, Guid.Empty, now),
            () => PendingExams.ForExamineeAsync(database, user, now));
        var hidden = opened.ToHashSet(StringComparer.Ordinal);
        hidden.UnionWith(exams.SelectMany(exam => exam.Plan.Picked).Where(OwnQuestion.IsOwn));
        hidden.UnionWith(exams.SelectMany(exam => examPool.Select(question => question.Id).Where(exam.Plan.DrawsFromExamPool)));
        var banks = exams.SelectMany(exam => exam.Plan.Parts).Select(part => part.Scope).Where(OwnQuestion.IsOwn);
        foreach (string bank in banks.Distinct())
            hidden.UnionWith((await BankReads.PublishedNamesAsync(database, bank)).Select(name => $"{bank}/{name}"));
        return hidden;
    }
}
