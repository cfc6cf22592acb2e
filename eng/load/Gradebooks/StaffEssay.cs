using KafkaQuiz.Data;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Marking;
using KafkaQuiz.Load.Exams;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Load.Gradebooks;

/// <summary>An essay that every learner submitted and got a mark for.</summary>
internal sealed record StaffEssay(string RubricPath)
{
    private const string Yaml = """
        id: why
        kind: essay
        ask: acks=all이 안전한 이유를 설명하세요.
        rubric:
          - { text: 기준 1, points: 2 }
          - { text: 기준 2, points: 2 }
          - { text: 기준 3, points: 2 }
          - { text: 기준 4, points: 2 }
        """;

    /// <summary>How many marks use each item of the rubric.</summary>
    private static readonly int[] MarksPerItem = [0, 100, 1000, int.MaxValue];

    /// <summary>The rubric with fewer points for one item. The items must be changed in the order of their ids.</summary>
    public static object ChangeItem(int changedId) => new
    {
        revision = changedId - 1,
        items = Enumerable.Range(1, MarksPerItem.Length).Select(id => new { id, text = $"기준 {id}", points = id <= changedId ? 1 : 2 }),
    };

    /// <summary>The examinee writes the essay in their own class, and all learners of <paramref name="classroom"/> get a copy.</summary>
    public static async Task<StaffEssay> CreateAsync(
        KafkaQuizDbContext database, ExamClass exam, StaffClass classroom, CancellationToken cancellationToken)
    {
        var instructor = exam.Instructor;
        var created = await instructor.CallAsync(HttpMethod.Post, "banks", new { name = "서술형" }, cancellationToken);
        string bank = created.GetProperty("key").GetString()!;
        string question = $"{bank}/why";
        var draft = new { yaml = Yaml, revision = 0, publish = true };
        await instructor.CallAsync(HttpMethod.Put, $"banks/{bank}/questions/why", draft, cancellationToken);

        string original = $"classes/{exam.ClassId}/assignments/{await AssignAsync(exam.ClassId)}";
        var assignment = await AssignAsync(classroom.Id);
        int[] groupEnds = [.. MarksPerItem.Select(marks => Math.Min(marks, classroom.Members.Count))];
        for (int item = 1; item < groupEnds.Length; item++)
        {
            // The marks of this group use this item and all later ones.
            var attempt = await SubmitAsync(exam.Learners[0], original, cancellationToken);
            var mark = new { revision = 1, items = Enumerable.Range(1, MarksPerItem.Length).Skip(item) };
            await instructor.CallAsync(HttpMethod.Put, $"{original}/marking/{question}/answers/{attempt}", mark, cancellationToken);
            var group = classroom.Accounts.Take(groupEnds[item - 1]..groupEnds[item]);
            await CopyAsync(database, attempt, assignment, group, cancellationToken);
        }

        return new($"classes/{classroom.Id}/assignments/{assignment}/marking/{question}/rubric");

        async Task<Guid> AssignAsync(Guid classId)
        {
            var settings = new { what = "questions", questions = new { pick = (string[])[question] }, release = "at-once", attempts = 3 };
            var assigned = await instructor.CallAsync(HttpMethod.Post, $"classes/{classId}/assignments", settings, cancellationToken);
            return assigned.GetProperty("id").GetGuid();
        }
    }

    private static async Task<Guid> SubmitAsync(SiteBrowser learner, string assignment, CancellationToken cancellationToken)
    {
        var started = await learner.CallAsync(HttpMethod.Post, $"{assignment}/start", new { }, cancellationToken);
        var attempt = started.GetProperty("attempt").GetGuid();
        var answer = new { sequence = 1, response = new { text = (string[])["모든 ISR이 받은 뒤에 응답합니다."] } };
        await learner.CallAsync(HttpMethod.Put, $"attempts/{attempt}/responses/1", answer, cancellationToken);
        await learner.CallAsync(HttpMethod.Post, $"attempts/{attempt}/submit", new { }, cancellationToken);
        return attempt;
    }

    private static async Task CopyAsync(
        KafkaQuizDbContext database, Guid attemptId, Guid assignment, IEnumerable<KeyValuePair<Guid, Guid>> accountsByMember,
        CancellationToken cancellationToken)
    {
        var attempt = await database.Set<Attempt>().SingleAsync(row => row.Id == attemptId, cancellationToken);
        var link = await database.Set<AssignedAttempt>().SingleAsync(row => row.AttemptId == attemptId, cancellationToken);
        var item = await database.Set<AttemptItem>().SingleAsync(row => row.AttemptId == attemptId, cancellationToken);
        var response = await database.Set<ResponseEntry>().SingleAsync(row => row.AttemptId == attemptId, cancellationToken);
        var mark = await database.Set<EssayMark>().SingleAsync(row => row.AttemptId == attemptId, cancellationToken);
        var grades = await database.Set<Grade>().Where(row => row.AttemptId == attemptId).ToListAsync(cancellationToken);
        foreach (var (member, account) in accountsByMember)
        {
            var id = Guid.CreateVersion7();
            database.AddCopy(attempt, copy => (copy.Id, copy.LearnerId) = (id, account));
            database.AddCopy(link, copy => (copy.AttemptId, copy.AssignmentId, copy.MemberId) = (id, assignment, member));
            database.AddCopy(item, copy => copy.AttemptId = id);
            database.AddCopy(response, copy => copy.AttemptId = id);
            database.AddCopy(mark, copy => copy.AttemptId = id);
            foreach (var grade in grades) database.AddCopy(grade, copy => copy.AttemptId = id);
        }

        await database.SaveChangesAsync(cancellationToken);
        database.ChangeTracker.Clear();
    }
}
