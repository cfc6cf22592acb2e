using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Operations;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Load.Gradebooks;

/// <summary>
/// A large class near the end of its term: quizzes and labs of several weights, learners in groups, work that is late, missing or excused, and grades that a person gave. It is
/// written into the database of a server that runs, because learners would take hours to do it all.
/// </summary>
internal static class GradebookClass
{
    public const int Learners = 500;

    public const int Assignments = 40;

    /// <summary>Begins the name of every learner, and stands nowhere else on a page.</summary>
    public const string Name = "Learner-";

    private const int Groups = 20;

    private static readonly string[] labs = ["first-event", "six-partitions", "idle-consumer", "lose-a-leader"];

    /// <param name="server">With its database in its data folder.</param>
    /// <param name="classId">A class that has no learners yet.</param>
    /// <param name="learners">How many.</param>
    /// <param name="cancellationToken">Ends the writing.</param>
    public static async Task FillAsync(ServerProcess server, Guid classId, int learners, CancellationToken cancellationToken)
    {
        var options = new DbContextOptionsBuilder<KafkaQuizDbContext>();
        ServerDatabase.Open(null, server.Folder).Use(options);
        await using var database = new KafkaQuizDbContext(options.Options);
        await FillAsync(database, classId, learners, cancellationToken);
    }

    public static async Task FillAsync(KafkaQuizDbContext database, Guid classId, int learners, CancellationToken cancellationToken)
    {
        var (random, now) = (new Random(1), TimeProvider.System.GetUtcNow());
        var members = new List<ClassMember>();
        for (int at = 0; at < learners; at++)
        {
            var user = new User { Id = Guid.CreateVersion7(now), UserName = $"learner-{at}", Email = $"learner-{at}@example.com", DisplayName = Name + at, CreatedAt = now };
            database.Add(user);
            members.Add(new ClassMember
            {
                Id = Guid.CreateVersion7(now),
                ClassId = classId,
                UserId = user.Id,
                StudentNumber = $"{20270000 + at}",
                Department = "컴퓨터공학과",
                GroupName = $"{(at % Groups) + 1}조",
                AddedAt = now,
            });
        }

        database.AddRange(members);
        await database.SaveChangesAsync(cancellationToken);
        // One assignment after the other, as a term goes: so the rows lie in the file.
        for (int column = 0; column < Assignments; column++)
        {
            bool isLab = column % 3 == 2;
            var due = now.AddDays(3 + column - Assignments);
            var assignment = new Assignment
            {
                Id = Guid.CreateVersion7(now),
                ClassId = classId,
                Kind = isLab ? AssignmentKind.Lab : AssignmentKind.ChapterQuiz,
                Scope = isLab ? labs[column % labs.Length] : $"{(column % 9) + 1}",
                DueAt = due,
                ClosesAt = due.AddDays(1),
                Weight = Assignment.WeightUnit * ((column % 3) + 1),
                LateCredit = "24:80",
                CreatedAt = now.AddSeconds(column),
            };
            database.Add(assignment);
            await database.SaveChangesAsync(cancellationToken);
            database.ChangeTracker.Clear();
            List<AssignmentStanding> standings =
                [.. members.Select(member => StandingOf(member, assignment, random)).OfType<AssignmentStanding>()];
            await database.InOneTransactionAsync(
                async () => await ClassRows.Standings.InsertAllAsync(new ContextStatements(database), standings),
                cancellationToken);
        }
    }

    /// <returns>Null for one in 25, who handed in nothing.</returns>
    private static AssignmentStanding? StandingOf(ClassMember member, Assignment assignment, Random random)
    {
        int lot = random.Next(100);
        if (lot < 4) return null;
        bool isLate = lot < 14;
        return new AssignmentStanding
        {
            AssignmentId = assignment.Id,
            MemberId = member.Id,
            Earned = random.Next(AssignmentStanding.Whole + 1),
            HandedInAt = assignment.DueAt!.Value.AddHours(isLate ? 5 : -5),
            IsLate = isLate,
            WorkId = Guid.NewGuid(),
            Given = lot is >= 14 and < 19 ? AssignmentStanding.Whole * 9 / 10 : null,
            Excused = lot is 19 or 20,
            VerifiedBy = assignment.Kind == AssignmentKind.Lab ? (LabEvidence)random.Next(3) : null,
        };
    }
}
