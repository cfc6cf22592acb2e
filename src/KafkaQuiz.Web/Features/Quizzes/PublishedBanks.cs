using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>
/// The only way by which instructors' questions reach attempts, analysis and regrades: the course's content together with exactly the
/// questions that assignments refer to. <see cref="CurrentCourse"/> itself never has them. The caller has checked access.
/// </summary>
internal sealed class PublishedBanks(
    KafkaQuizDbContext database, ContextReader reader, PublishedBankCache cache, CurrentCourse course, LabCatalog labs, KeptQuestions kept)
{
    /// <summary>The course with the banks that a plan draws from and the questions that it picks, as far as the class has access.</summary>
    public Task<CourseContent> ForPlanAsync(Guid classId, QuizPlan plan, CancellationToken cancellationToken) =>
        ForClassAsync(classId, plan.GetBankReferences(), cancellationToken);

    /// <summary>What a new attempt draws from: those banks, and the course's questions as the assignment keeps them.</summary>
    public async Task<AssignedQuestions> ForAssignmentAsync(Assignment assignment, CancellationToken cancellationToken)
    {
        var plan = QuizPlan.Read(assignment.Questions);
        var questions = await kept.FindAsync(assignment, plan);
        var banks = await ReadGrantedBanksAsync(assignment.ClassId, plan.GetBankReferences(), cancellationToken);
        return banks.Count == 0 ? questions : questions with { Content = questions.Content.With(banks) };
    }

    /// <summary>The course with the banks of all assignments of a class, with the instructors' labs among them.</summary>
    public async Task<CourseContent> ForClassAsync(Guid classId, CancellationToken cancellationToken)
    {
        var content = await ForClassAsync(classId, await FindReferencesAsync(classId, cancellationToken), cancellationToken);
        return content.WithLabs(await labs.ListAssignedAsync(classId, cancellationToken));
    }

    /// <summary>The course with those of the banks and questions that a class has access to (<see cref="BankClassGrants"/>).</summary>
    public async Task<CourseContent> ForClassAsync(Guid classId, IEnumerable<string> references, CancellationToken cancellationToken) =>
        WithCourse(await ReadGrantedBanksAsync(classId, references, cancellationToken));

    private async Task<List<OwnBank>> ReadGrantedBanksAsync(
        Guid classId, IEnumerable<string> references, CancellationToken cancellationToken)
    {
        var banks = new List<OwnBank>();
        foreach (var bank in await ReadBanksAsync(references, cancellationToken))
        {
            // Read after the bank: a limit is stored together with the first question that it excludes.
            var limit = await reader.ReadAsync(state => BankClassGrants.FindLimitAsync(state, bank.Key, classId), cancellationToken);
            banks.Add(limit is null ? bank : Subset(bank, limit));
        }

        return banks;
    }

    /// <summary>The keys of banks and the full ids of questions that the assignments of a class refer to.</summary>
    public async Task<List<string>> FindReferencesAsync(Guid classId, CancellationToken cancellationToken)
    {
        var plans = await database.Set<Assignment>()
            .Where(assignment => assignment.ClassId == classId && assignment.Questions.Contains(OwnQuestion.BankPrefix))
            .Select(assignment => assignment.Questions).ToListAsync(cancellationToken);
        return [.. plans.SelectMany(plan => QuizPlan.Read(plan).GetBankReferences())];
    }

    /// <param name="references">Keys of whole banks, and full ids of single questions.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<CourseContent> ForReferencesAsync(IEnumerable<string> references, CancellationToken cancellationToken) =>
        WithCourse(await ReadBanksAsync(references, cancellationToken));

    /// <summary>The published questions of a bank as they are now, on whichever node they were changed; none if there is no such bank.</summary>
    public Task<OwnBank> ReadAsync(string key, CancellationToken cancellationToken) => cache.ReadAsync(key, cancellationToken);

    private static OwnBank Subset(OwnBank bank, IEnumerable<string> ids) =>
        new(bank.Key, [.. ids.Select(bank.FindById).OfType<Question>()]);

    private CourseContent WithCourse(List<OwnBank> banks) => banks.Count == 0 ? course.Content : course.Content.With(banks);

    private async Task<List<OwnBank>> ReadBanksAsync(IEnumerable<string> references, CancellationToken cancellationToken)
    {
        var banks = new List<OwnBank>();
        foreach (var ofBank in references.Distinct(StringComparer.Ordinal).GroupBy(OwnQuestion.GetBankKey))
        {
            var bank = await ReadAsync(ofBank.Key, cancellationToken);
            banks.Add(ofBank.Contains(bank.Key) ? bank : Subset(bank, ofBank));
        }

        return banks;
    }
}
