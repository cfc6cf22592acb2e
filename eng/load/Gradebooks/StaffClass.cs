using KafkaQuiz.Data;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Load.Gradebooks;

/// <summary>A <see cref="GradebookClass"/> with the attempts of one finished quiz, and an exam that all its learners are taking.</summary>
internal sealed record StaffClass(
    Guid Id, List<Guid> Members, List<Guid> Assignments, Guid SubmittedQuiz, Guid RunningExam, string ExamQuestion)
{
    /// <summary>The id of each member's account.</summary>
    public required Dictionary<Guid, Guid> Accounts { get; init; }

    /// <summary>Every learner's exam is a copy of the attempt <paramref name="templateId"/>, without its answers.</summary>
    public static async Task<StaffClass> FillAsync(
        KafkaQuizDbContext database, Guid classId, int learners, Guid templateId, CancellationToken cancellationToken)
    {
        await GradebookClass.FillAsync(database, classId, learners, cancellationToken);
        await database.Users.ExecuteUpdateAsync(set => set.SetProperty(user => user.EmailConfirmed, true), cancellationToken);
        var members = await database.Set<ClassMember>()
            .Where(member => member.ClassId == classId && member.Role == ClassRole.Learner)
            .ToDictionaryAsync(member => member.Id, member => member.UserId!.Value, cancellationToken);
        var assignments = await database.Set<Assignment>()
            .Where(assignment => assignment.ClassId == classId)
            .OrderBy(assignment => assignment.DueAt)
            .ToListAsync(cancellationToken);

        var quiz = assignments[0];
        await AddSubmissionsAsync(database, quiz, members, cancellationToken);
        var template = await database.Set<Attempt>().SingleAsync(attempt => attempt.Id == templateId, cancellationToken);
        var items = await database.Set<AttemptItem>().Where(item => item.AttemptId == templateId).ToListAsync(cancellationToken);
        var exam = await StartExamAsync(database, classId, members, template, items, cancellationToken);
        return new(classId, [.. members.Keys], assignments.ConvertAll(assignment => assignment.Id), quiz.Id, exam, items[0].QuestionId)
        {
            Accounts = members,
        };
    }

    /// <summary>Adds as many people who have not joined as the class has learners.</summary>
    public Task AddRosterEntriesAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        var now = TimeProvider.System.GetUtcNow();
        database.AddRange(Members.Select(member =>
            new ClassMember { Id = Guid.CreateVersion7(now), ClassId = Id, Email = $"{member:N}@example.com", AddedAt = now }));
        return database.SaveChangesAsync(cancellationToken);
    }

    /// <summary>Gives the results of a quiz their attempts, so that an edit has work to count again.</summary>
    private static async Task AddSubmissionsAsync(
        KafkaQuizDbContext database, Assignment quiz, Dictionary<Guid, Guid> accounts, CancellationToken cancellationToken)
    {
        var results = await database.Set<AssignmentStanding>().AsNoTracking()
            .Where(standing => standing.AssignmentId == quiz.Id && !standing.IsLate)
            .ToListAsync(cancellationToken);
        var attempts = results.ToDictionary(result => result.MemberId, result => new Attempt
        {
            Id = result.WorkId!.Value,
            LearnerId = accounts[result.MemberId],
            Kind = AttemptKind.ChapterQuiz,
            Scope = quiz.Scope,
            StartedAt = result.HandedInAt!.Value,
            SubmittedAt = result.HandedInAt,
            Points = $"{result.Earned}",
            MaxPoints = $"{AssignmentStanding.Whole}",
        });
        await InsertAsync(database, quiz, attempts, cancellationToken);
    }

    private static async Task<Guid> StartExamAsync(
        KafkaQuizDbContext database, Guid classId, Dictionary<Guid, Guid> accounts, Attempt template, List<AttemptItem> items,
        CancellationToken cancellationToken)
    {
        var now = TimeProvider.System.GetUtcNow();
        var end = now.AddHours(2);
        var exam = new Assignment
        {
            Id = Guid.CreateVersion7(now),
            ClassId = classId,
            Kind = AssignmentKind.ChapterQuiz,
            Scope = template.Scope,
            Minutes = 60,
            DueAt = end,
            ClosesAt = end,
            Release = ResultRelease.ByHand,
            Weight = Assignment.WeightUnit,
            CreatedAt = now,
        };
        database.Add(exam);
        await database.SaveChangesAsync(cancellationToken);
        var attempts = accounts.ToDictionary(account => account.Key, account => new Attempt
        {
            Id = Guid.CreateVersion7(now),
            LearnerId = account.Value,
            Kind = AttemptKind.ClassQuiz,
            Scope = exam.Scope,
            Feedback = template.Feedback,
            CourseVersion = template.CourseVersion,
            ItemCount = template.ItemCount,
            MaxPoints = template.MaxPoints,
            StartedAt = now,
        });
        await InsertAsync(database, exam, attempts, cancellationToken);
        var copies = attempts.Values.SelectMany(_ => items, (attempt, item) => new AttemptItem
        {
            AttemptId = attempt.Id,
            Position = item.Position,
            QuestionId = item.QuestionId,
            ContentHash = item.ContentHash,
            Seed = item.Seed,
        });
        await database.InOneTransactionAsync(
            async () => await AttemptRows.Items.InsertAllAsync(new ContextStatements(database), [.. copies]), cancellationToken);
        return exam.Id;
    }

    private static Task InsertAsync(
        KafkaQuizDbContext database, Assignment assignment, Dictionary<Guid, Attempt> attemptsByMember, CancellationToken cancellationToken)
    {
        var links = attemptsByMember.Select(attempt => new AssignedAttempt
        {
            AttemptId = attempt.Value.Id,
            AssignmentId = assignment.Id,
            MemberId = attempt.Key,
            HandedInAt = attempt.Value.SubmittedAt,
            HeldBack = assignment.Release == ResultRelease.ByHand,
            ClosesAt = assignment.Minutes > 0 ? attempt.Value.StartedAt.AddMinutes(assignment.Minutes) : null,
        });
        return database.InOneTransactionAsync(
            async () =>
            {
                await AttemptRows.Attempts.InsertAllAsync(new ContextStatements(database), [.. attemptsByMember.Values]);
                await ClassRows.Attempts.InsertAllAsync(new ContextStatements(database), [.. links]);
            },
            cancellationToken);
    }
}
