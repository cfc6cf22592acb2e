using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Completion.Validity;

/// <summary>The dates of a completion that expires.</summary>
internal static class ValidityPeriod
{
    private const int MaxRenewalDays = 60;

    /// <summary>A short validity opens its renewal about halfway through.</summary>
    private const int RenewalDaysPerMonth = 14;

    /// <summary>The period that begins at a given time. It ends with its last day, in the class's time zone.</summary>
    public static (DateTimeOffset RenewableFrom, DateTimeOffset ValidUntil) After(DateTimeOffset start, int months, Classroom classroom)
    {
        var calendar = new ClassCalendar(classroom);
        var lastDay = calendar.GetDay(start).AddMonths(months);
        int renewalDays = Math.Min(MaxRenewalDays, months * RenewalDaysPerMonth);
        return (calendar.GetStart(lastDay.AddDays(-renewalDays)), calendar.GetEnd(lastDay));
    }

    /// <summary>The exams of a class that are on its renewal list or can be put there, each with its pass mark.</summary>
    public static async Task<List<(Assignment Exam, decimal PassMark)>> ListRenewalExamsAsync(
        this KafkaQuizDbContext database, Guid classId, CancellationToken cancellationToken)
    {
        var listed = await database.ReadListedPassMarksAsync(classId, cancellationToken);
        var all = database.Set<Assignment>().AsNoTracking().Where(exam => exam.ClassId == classId).OrderBy(exam => exam.CreatedAt);
        return
        [
            .. from exam in await all.ToListAsync(cancellationToken)
               where RenewalExams.CanRenew(exam) || listed.ContainsKey($"{exam.Id}")
               select (exam, RenewalExams.CanRenew(exam) ? exam.RetakeBelow : listed[$"{exam.Id}"]),
        ];
    }

    /// <summary>The exams on a class's renewal list: by id, the pass mark that each had when it was listed.</summary>
    public static async Task<Dictionary<string, decimal>> ReadListedPassMarksAsync(
        this KafkaQuizDbContext database, Guid classId, CancellationToken cancellationToken) =>
        await database.FindValidityAsync(classId, cancellationToken) is { } validity
            ? CompletionJson.Read<ClassRule>(validity.Renewal).Assignments.ToDictionary(exam => exam.Of, exam => exam.Least)
            : [];

    /// <summary>The class's assignments with these ids.</summary>
    public static async Task<List<Assignment>> FindListedExamsAsync(
        this KafkaQuizDbContext database, Guid classId, IEnumerable<string> ids, CancellationToken cancellationToken)
    {
        var wanted = ids.ToHashSet(StringComparer.Ordinal);
        if (wanted.Count == 0) return [];

        var all = await database.Set<Assignment>().AsNoTracking().Where(exam => exam.ClassId == classId).ToListAsync(cancellationToken);
        return all.FindAll(exam => wanted.Contains($"{exam.Id}"));
    }

    /// <returns>Null if the class's completions never expire.</returns>
    public static Task<ClassValidity?> FindValidityAsync(
        this KafkaQuizDbContext database, Guid classId, CancellationToken cancellationToken) =>
        database.Set<ClassValidity>().AsNoTracking().SingleOrDefaultAsync(row => row.ClassId == classId, cancellationToken);
}
