using System.Security.Claims;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Completion.Validity;

/// <summary>How long the completions of a class are valid, and what renews them.</summary>
/// <param name="Months">
/// 1 to 60, for later completions and renewals; unchanged if omitted. Null lifts every expiry, until months are set again.
/// </param>
/// <param name="Renewal">
/// With <c>months</c>: 1 to 5 items to do again, each <c>lab:ID</c> (a lab, programming lab or incident), <c>quiz:CHAPTER</c>, or
/// <c>exam:ID</c> (a quiz exam or practical exam of the class that has retakes). Unchanged if omitted.
/// </param>
public sealed record ValidityForm(int? Months, IReadOnlyList<string>? Renewal);

/// <summary>What is stored, and the exams that can renew a completion.</summary>
public sealed record ValiditySettings(ValidityForm Stored, IReadOnlyList<Assignment> Exams);

/// <summary>Sets the validity of a class's completions. One that was recorded without an expiry never gets one.</summary>
internal sealed class SetValidity(ClassAccess access, KafkaQuizDbContext database, CurrentCourse course)
{
    public const string LabPrefix = "lab:";
    public const string QuizPrefix = "quiz:";
    public const string ExamPrefix = "exam:";
    public const int MaxItems = 5;
    private const int MaxMonths = 60;

    public async Task<ValidityForm> ReadAsync(Guid classId, CancellationToken cancellationToken)
    {
        if (await database.FindValidityAsync(classId, cancellationToken) is not { } validity) return new(null, []);

        var rule = CompletionJson.Read<ClassRule>(validity.Renewal);
        var keys = rule.Labs.Select(lab => LabPrefix + lab)
            .Concat(rule.Chapters.Select(quiz => QuizPrefix + quiz.Of))
            .Concat(rule.Assignments.Select(exam => ExamPrefix + exam.Of));
        return new(validity.Months, [.. keys]);
    }

    public async Task<ValiditySettings> ReadSettingsAsync(Guid classId, CancellationToken cancellationToken) => new(
        await ReadAsync(classId, cancellationToken),
        (await database.ListRenewalExamsAsync(classId, cancellationToken)).ConvertAll(offer => offer.Exam));

    public async Task<ClassAnswer<Classroom>> HandleAsync(
        ClaimsPrincipal user, Guid classId, ValidityForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { Class: var classroom }) return new Missing();

        var errors = new FormErrors();
        var renewal = ReadRenewal(form, await database.ListRenewalExamsAsync(classId, cancellationToken), errors);
        if (form.Months is < 1 or > MaxMonths)
            errors["months"] = T($"1에서 {MaxMonths} 사이의 정수를 입력해 주세요.", $"Enter a whole number from 1 to {MaxMonths}.");
        if (errors.Count > 0) return errors;

        await database.InOneTransactionAsync(() => StoreAsync(classId, form.Months, renewal, cancellationToken), cancellationToken);
        return classroom;
    }

    /// <summary>How many completions of the class would stop expiring if its months were removed.</summary>
    public Task<int> CountExpiringAsync(Guid classId, CancellationToken cancellationToken) =>
        Expiring(classId).CountAsync(row => row.RevokedAt == null, cancellationToken);

    private IQueryable<CompletedCourse> Expiring(Guid classId) =>
        database.Set<CompletedCourse>().Where(row => row.ClassId == classId && row.ValidUntil != null);

    private ClassRule ReadRenewal(ValidityForm form, List<(Assignment Exam, decimal PassMark)> offered, FormErrors errors)
    {
        var keys = (form.Renewal ?? []).Where(key => !string.IsNullOrEmpty(key)).Distinct().ToList();
        var labs = course.Content.Full.Labs.Select(lab => lab.Id).Where(id => keys.Contains(LabPrefix + id)).ToList();
        var chapters = ClassRule.Of(course.Content).Chapters.Where(chapter => keys.Contains(QuizPrefix + chapter.Of)).ToList();
        var exams = offered.Where(offer => keys.Contains(ExamPrefix + offer.Exam.Id))
            .Select(offer => new LeastResult($"{offer.Exam.Id}", offer.PassMark))
            .ToList();
        if (labs.Count + chapters.Count + exams.Count < keys.Count)
            errors["renewal"] = T("실습, 장 퀴즈, 재응시가 있는 시험 중에서 선택해 주세요.", "Choose labs, chapter quizzes, or exams that have retakes.");
        else if (form.Months is not null && keys.Count is 0 or > MaxItems)
            errors["renewal"] = T($"갱신할 때 다시 할 항목을 1~{MaxItems}개 선택해 주세요.", $"Choose 1 to {MaxItems} items that renew a completion.");

        return new() { Labs = labs, Chapters = chapters, Assignments = exams };
    }

    private async Task StoreAsync(Guid classId, int? months, ClassRule renewal, CancellationToken cancellationToken)
    {
        await database.Set<ClassValidity>().Where(row => row.ClassId == classId).ExecuteDeleteAsync(cancellationToken);
        if (months is not null)
        {
            var validity = new ClassValidity { ClassId = classId, Months = months.Value, Renewal = CompletionJson.Write(renewal) };
            await database.InsertIfAbsentAsync(validity, cancellationToken);
            await database.Set<CompletedCourse>().Where(row => row.ClassId == classId && row.LiftedValidUntil != null).ExecuteUpdateAsync(
                set => set
                    .SetProperty(row => row.ValidUntil, row => row.LiftedValidUntil)
                    .SetProperty(row => row.RenewableFrom, row => row.LiftedRenewableFrom)
                    .SetProperty(row => row.LiftedValidUntil, (DateTimeOffset?)null)
                    .SetProperty(row => row.LiftedRenewableFrom, (DateTimeOffset?)null),
                cancellationToken);
            await database.MarkClassDueAsync(classId);
            return;
        }

        // Without a renewal list, nobody could keep a completion that expires.
        await Expiring(classId).ExecuteUpdateAsync(
            set => set
                .SetProperty(row => row.LiftedValidUntil, row => row.ValidUntil)
                .SetProperty(row => row.LiftedRenewableFrom, row => row.RenewableFrom)
                .SetProperty(row => row.ValidUntil, (DateTimeOffset?)null)
                .SetProperty(row => row.RenewableFrom, (DateTimeOffset?)null),
            cancellationToken);
    }
}
