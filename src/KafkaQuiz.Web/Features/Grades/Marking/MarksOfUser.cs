using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Marking;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Grades.Marking;

/// <summary>The released marks of a user's essays, for the export of the account page.</summary>
internal sealed class MarksOfUser(KafkaQuizDbContext database, TimeProvider time) : IPersonalData
{
    public string Name => "essayMarks";

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var held = HeldResults.AttemptsOf(database, time.GetUtcNow());
        var withoutKeys = ReleaseLevels.AttemptsBelow(database, user, ReleaseLevel.Keys);
        var marks = await (
            from mark in database.Set<EssayMark>().AsNoTracking()
            join attempt in database.Set<Attempt>() on mark.AttemptId equals attempt.Id
            where attempt.LearnerId == user && attempt.SubmittedAt != null && !held.Contains(attempt.Id)
            where !withoutKeys.Contains(attempt.Id)
            orderby attempt.StartedAt, mark.Position
            select mark).ToListAsync(cancellationToken);
        return marks.ConvertAll(mark => new
        {
            mark.AttemptId,
            mark.Position,
            Items = RubricEntry.ReadList(mark.Items),
            Adjustment = mark.Adjustment / 100m,
            OutOf = mark.OutOf / 100m,
            mark.Comment,
            mark.MarkedAt,
        });
    }
}
