using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

/// <summary>An open report. The author is omitted because a bank's editors may not be the learner's instructors.</summary>
/// <param name="Id">The id used to resolve the report.</param>
/// <param name="Name">The question's id within the bank.</param>
/// <param name="Title">The question's title.</param>
/// <param name="Text">The text of the learner's report.</param>
/// <param name="ReportedAt">When.</param>
public sealed record OpenQuestionReport(Guid Id, string Name, string Title, string Text, DateTimeOffset ReportedAt);

/// <summary>Learners' reports of problems with questions. Those about the course's are passed to <see cref="CourseReports"/>.</summary>
internal sealed class QuestionReports(KafkaQuizDbContext database, AttemptReader attempts, CourseReports courseReports, TimeProvider time)
{
    /// <summary>Reports a question of one of the learner's own attempts.</summary>
    /// <returns>What is wrong with the report; null if the learner has no such question.</returns>
    public async Task<FormErrors?> ReportAsync(Guid learner, Guid attempt, int position, string? typed, CancellationToken cancellationToken)
    {
        var run = await attempts.FindAsync(learner, attempt, cancellationToken);
        if (run?.Items.ElementAtOrDefault(position - 1)?.Variant.QuestionId is not { } id) return null;
        string text = Remark.Read(typed);
        string? error = text.Length == 0 ? T("어떤 문제가 있는지 입력해 주세요.", "Describe the problem.") : Remark.Fault(text, QuestionReportEntry.TextMaxLength);
        if (error is not null) return new("text", error);
        if (!OwnQuestion.IsOwn(id))
        {
            await courseReports.AddAsync(learner, id, text, cancellationToken);
            return [];
        }

        string key = OwnQuestion.GetBankKey(id);
        string name = id[(key.Length + 1)..];
        return await database.InOneTransactionAsync<FormErrors?>(
            async () =>
            {
                if (!await database.Set<BankQuestion>().AnyAsync(row => row.BankKey == key && row.Name == name, cancellationToken)) return null;
                await database.Set<QuestionReportEntry>().Where(row => row.BankKey == key && row.Name == name && row.ReporterId == learner)
                    .ExecuteDeleteAsync(cancellationToken);
                var now = time.GetUtcNow();
                database.Add(new QuestionReportEntry
                {
                    Id = Guid.CreateVersion7(now),
                    BankKey = key,
                    Name = name,
                    ReporterId = learner,
                    Text = text,
                    ReportedAt = now,
                });
                await database.SaveChangesAsync(cancellationToken);
                return [];
            },
            cancellationToken);
    }

    public Task<List<OpenQuestionReport>> ListOpenAsync(OpenBank bank, CancellationToken cancellationToken) => (
        from report in database.Set<QuestionReportEntry>()
        where report.BankKey == bank.Key && report.ResolvedAt == null
        join question in database.Set<BankQuestion>() on new { report.BankKey, report.Name } equals new { question.BankKey, question.Name }
        orderby question.Position, report.ReportedAt
        select new OpenQuestionReport(report.Id, report.Name, question.Title, report.Text, report.ReportedAt)).ToListAsync(cancellationToken);

    /// <returns>Whether the bank has such a report.</returns>
    public async Task<bool> ResolveAsync(OpenBank bank, Guid id, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        return await database.Set<QuestionReportEntry>().Where(report => report.BankKey == bank.Key && report.Id == id)
            .ExecuteUpdateAsync(set => set.SetProperty(report => report.ResolvedAt, now), cancellationToken) == 1;
    }
}
