using KafkaQuiz.Data.Banks;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

/// <summary>For the export of the account page: a user's banks with their questions and notes, and the reports that they wrote.</summary>
internal sealed class BanksOfUser(KafkaQuizDbContext database) : IPersonalData
{
    public string Name => "questionBanks";

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var banks = database.Set<QuestionBank>().Where(bank => bank.OwnerId == user);
        var owned = await banks.OrderBy(bank => bank.CreatedAt).Select(bank => new { bank.Key, bank.Name, bank.CreatedAt }).ToListAsync(cancellationToken);
        var questions = await database.Set<BankQuestion>().Where(question => banks.Any(bank => bank.Key == question.BankKey))
            .OrderBy(question => question.BankKey).ThenBy(question => question.Position)
            .Select(question => new { question.BankKey, question.Title, question.Yaml }).ToListAsync(cancellationToken);
        var notes = await database.Set<BankNote>().Where(note => banks.Any(bank => bank.Key == note.BankKey)).OrderBy(note => note.Id)
            .Select(note => new { note.Id, note.Title, note.Draft, note.Published }).ToListAsync(cancellationToken);
        var reports = await database.Set<QuestionReportEntry>().Where(report => report.ReporterId == user).OrderBy(report => report.ReportedAt)
            .Select(report => new { report.BankKey, report.Name, report.Text, report.ReportedAt, report.ResolvedAt }).ToListAsync(cancellationToken);
        var courseReports = await database.Set<CourseQuestionReport>().Where(report => report.ReporterId == user)
            .OrderBy(report => report.ReportedAt)
            .Select(report => new { report.QuestionId, report.Text, report.ReportedAt, report.ResolvedAt }).ToListAsync(cancellationToken);
        return new { Owned = owned, Questions = questions, Notes = notes, Reports = reports, CourseReports = courseReports };
    }
}
