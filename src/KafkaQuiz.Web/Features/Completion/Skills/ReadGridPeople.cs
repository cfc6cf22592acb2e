using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Completion.Skills;

/// <summary>Reads today's learners of a class with their status, from one narrow row each and without the gradebook.</summary>
internal sealed class ReadGridPeople(ContextReader reader)
{
    /// <param name="classroom">A class that the caller has access to.</param>
    /// <param name="only">Some members; null for all.</param>
    /// <param name="now">The server's time.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<List<GridPerson>> HandleAsync(
        Classroom classroom, List<Guid>? only, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var learners = await reader.ReadManyAsync(
            state => only is null ? MemberStatusRows.ReadAsync(state, classroom.Id) : MemberStatusRows.ReadAsync(state, classroom.Id, only),
            cancellationToken);
        var soon = GetEndOfNextMonth(classroom, now);
        return learners.ConvertAll(row =>
        {
            var (member, completion, stored) = row;
            if (completion is not null)
            {
                var status = completion.GetStatus(now);
                bool expiresSoon = status == CompletionStatus.Completed && completion.ValidUntil < soon;
                return new GridPerson(member, member.Name)
                {
                    Stored = stored,
                    Completion = completion,
                    Status = status,
                    ExpiresSoon = expiresSoon,
                };
            }

            var deadline = CompletionDeadline.For(classroom, member).CompleteBy;
            return new GridPerson(member, member.Name)
            {
                Stored = stored,
                Status = CompletionStatus.NotMet,
                CompleteBy = deadline,
                IsOverdue = classroom.FinishedAt is null && PacePlan.IsLate(now, deadline),
            };
        });
    }

    private static DateTimeOffset GetEndOfNextMonth(Classroom classroom, DateTimeOffset now)
    {
        var calendar = new ClassCalendar(classroom);
        var today = calendar.GetDay(now);
        return calendar.GetStart(new DateOnly(today.Year, today.Month, 1).AddMonths(2));
    }
}
