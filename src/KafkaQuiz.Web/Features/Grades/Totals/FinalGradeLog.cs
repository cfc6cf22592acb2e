using System.Security.Claims;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>Appends an instructor's decisions to the history of a class's final grades.</summary>
internal sealed class FinalGradeLog(ClassAccess access, KafkaQuizDbContext database, TimeProvider time)
{
    /// <summary>Runs a change in one transaction, on the class as that transaction sees it, and saves it if it succeeds.</summary>
    public async Task<ClassAnswer<Classroom>> ChangeAsync(
        ClaimsPrincipal user, Guid classId, Func<ClassSeat, Task<ClassAnswer<Classroom>>> change, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        return await database.InOneTransactionAsync(
            async () =>
            {
                var classroom = await database.Set<Classroom>().SingleAsync(found => found.Id == classId, cancellationToken);
                var answer = await change(seat with { Class = classroom });
                if (answer.IsDone) await database.SaveChangesAsync(cancellationToken);
                return answer;
            },
            cancellationToken);
    }

    /// <summary>Adds an entry for the class, which it returns, and one with each learner's letter.</summary>
    public FinalGradeChange AddLetters(FinalGradeTable table, FinalGradeAction action, ClaimsPrincipal user)
    {
        foreach (var row in table.Rows) AddLetter(table, row, action, user);
        return database.Add(NewEntry(table, action, user)).Entity;
    }

    /// <summary>Adds an entry with one learner's current letter, total and rank.</summary>
    public FinalGradeChange AddLetter(FinalGradeTable table, FinalGradeRow row, FinalGradeAction action, ClaimsPrincipal user)
    {
        var entry = NewEntry(table, action, user);
        entry.MemberId = row.Entry.Member.Id;
        entry.Letter = row.Letter ?? "";
        entry.Total = row.FinalTotal;
        entry.Rank = row.Rank;
        return database.Add(entry).Entity;
    }

    /// <summary>An entry of the next revision, for the caller to fill in and add.</summary>
    public FinalGradeChange NewEntry(FinalGradeTable table, FinalGradeAction action, ClaimsPrincipal user)
    {
        var now = time.GetUtcNow();
        return new()
        {
            Id = Guid.CreateVersion7(now),
            ClassId = table.Seat.Class.Id,
            Revision = table.LastRevision + 1,
            Action = action,
            By = user.UserId(),
            At = now,
        };
    }
}
