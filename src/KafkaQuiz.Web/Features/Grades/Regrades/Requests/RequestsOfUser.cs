using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Requests;

/// <summary>
/// What a user asked to have looked at again, for the export of the account page, with the answers that they may read now. It belongs to attempts, and goes with them.
/// </summary>
internal sealed class RequestsOfUser(KafkaQuizDbContext database, IDatabaseReader reader, TimeProvider time) : IPersonalData
{
    public string Name => "regradeRequests";

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var withheld = await ReadRequests.WithheldAsync(database, reader, user, time.GetUtcNow(), cancellationToken);
        var requests = await (
            from request in database.Set<RegradeRequest>().AsNoTracking()
            join attempt in database.Set<Attempt>() on request.AttemptId equals attempt.Id
            where attempt.LearnerId == user
            orderby request.AskedAt
            select request).ToListAsync(cancellationToken);
        return requests.ConvertAll(request => new
        {
            request.AttemptId,
            request.Position,
            request.AskedAt,
            request.Why,
            request.AnsweredAt,
            Granted = withheld.Contains(request.Id) ? (bool?)null : request.Granted,
            Answer = withheld.Contains(request.Id) ? null : request.Answer,
        });
    }
}
