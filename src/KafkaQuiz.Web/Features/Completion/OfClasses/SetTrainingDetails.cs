using System.Globalization;
using System.Security.Claims;
using KafkaQuiz.Credentials;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.Issuing;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>The period and hours that a class's certificates state, as they were typed.</summary>
/// <param name="Start">
/// The first day, <c>2027-03-02</c>. Without both days, the period runs from a learner's joining to their completion.
/// </param>
/// <param name="End">The last day.</param>
/// <param name="Hours">Empty for none.</param>
public sealed record TrainingForm(string? Start, string? End, string? Hours);

/// <summary>Sets the period and hours for the certificates of a class. Those that were issued stay as they are.</summary>
internal sealed class SetTrainingDetails(ClassAccess access, KafkaQuizDbContext database)
{
    private const string DayFormat = "yyyy-MM-dd";

    public static TrainingForm ToForm(Classroom classroom) =>
        new(FormatDay(classroom.PeriodStart), FormatDay(classroom.PeriodEnd), TrainingHours.Format(classroom.TrainingMinutes));

    public async Task<ClassAnswer<Classroom>> HandleAsync(
        ClaimsPrincipal user, Guid classId, TrainingForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        var errors = new FormErrors();
        var (start, end, minutes) = Parse(form, errors);
        if (errors.Count > 0) return errors;
        await database.Set<Classroom>().Where(classroom => classroom.Id == classId).ExecuteUpdateAsync(
            set => set
                .SetProperty(classroom => classroom.PeriodStart, start)
                .SetProperty(classroom => classroom.PeriodEnd, end)
                .SetProperty(classroom => classroom.TrainingMinutes, minutes),
            cancellationToken);
        return seat.Class;
    }

    /// <returns>Values that are valid only if nothing was added to <paramref name="errors"/>.</returns>
    public static (DateTimeOffset? Start, DateTimeOffset? End, int? Minutes) Parse(TrainingForm form, FormErrors errors)
    {
        var start = ParseDay("start", form.Start, errors);
        var end = ParseDay("end", form.End, errors);
        int? minutes = TrainingHours.ParseMinutes(form.Hours, errors);
        if ((start is null) != (end is null) || start > end)
        {
            errors.TryAdd("end", T("시작일과 그 뒤의 종료일을 함께 입력하거나, 둘 다 비우세요.", "Enter both a start date and a later end date, or leave both empty."));
        }

        return (start, end, minutes);
    }

    private static string? FormatDay(DateTimeOffset? at) =>
        at is { } day ? Certificate.Day(day).ToString(DayFormat, CultureInfo.InvariantCulture) : null;

    private static DateTimeOffset? ParseDay(string field, string? typed, FormErrors errors)
    {
        if (string.IsNullOrWhiteSpace(typed)) return null;
        bool isDay = DateOnly.TryParseExact(typed.Trim(), DayFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day);
        if (isDay && day.Year is >= 2000 and < 2200) return ReadTraining.ToStoredDay(day);
        errors[field] = T("날짜를 2027-03-02처럼 입력해 주세요.", "Enter a date such as 2027-03-02.");
        return null;
    }
}
