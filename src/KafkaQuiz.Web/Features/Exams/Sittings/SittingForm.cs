using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Exams.Sittings;

/// <summary>A later sitting of an exam. Omitted fields of an existing sitting are unchanged.</summary>
/// <param name="OpensAt">With a UTC offset, or in the class's time zone. Not before the exam's own opening time.</param>
/// <param name="ClosesAt">In the same format. Not before the exam's own due time. It has no effect while the exam never closes.</param>
/// <param name="AccessCode">Empty to use the exam's code.</param>
/// <param name="Groups">The sections that take it.</param>
/// <param name="Members">Ids of members who take it whatever their section is, as in a make-up exam.</param>
[WritesBack(typeof(SittingApi.SittingJson))]
public sealed record SittingForm(
    string? OpensAt, string? ClosesAt, string? AccessCode, IReadOnlyList<string>? Groups, IReadOnlyList<Guid>? Members)
{
    /// <summary>
    /// Required to add members who have already taken the exam. They get an extra attempt, and the earlier one still counts.
    /// Until they start again, removing them or deleting the sitting undoes this.
    /// </summary>
    public bool? Retake { get; init; }

    internal static SittingForm Empty { get; } = new("", "", "", [], []);

    internal static SittingForm From(ExamSitting sitting, TimeZoneInfo zone) => new(
        ClassTime.Write(sitting.OpensAt, zone), ClassTime.Write(sitting.EndsAt, zone), sitting.AccessCode, sitting.Groups, sitting.Members);

    /// <returns>Null if it added an error.</returns>
    internal ExamSitting? Parse(Guid id, ExamSitting? stored, TimeZoneInfo zone, FormErrors errors)
    {
        var opensAt = ParseTime("opensAt", OpensAt, stored?.OpensAt);
        var endsAt = ParseTime("closesAt", ClosesAt, stored?.EndsAt);
        string code = ExamOptionsForm.ParseAccessCode(AccessCode ?? stored?.AccessCode ?? "", errors);
        if (opensAt is null || endsAt is null || errors.Count > 0) return null;

        var groups = (Groups ?? stored?.Groups ?? []).Where(name => !string.IsNullOrWhiteSpace(name)).Select(name => name.Trim());
        var sitting = stored is not null && stored.EndsAt == endsAt ? stored : new ExamSitting(id, opensAt.Value, endsAt.Value);
        return sitting with
        {
            OpensAt = opensAt.Value,
            AccessCode = code,
            Groups = [.. groups.Distinct(StringComparer.OrdinalIgnoreCase)],
            Members = [.. (Members ?? stored?.Members ?? []).Distinct()],
        };

        DateTimeOffset? ParseTime(string field, string? typed, DateTimeOffset? current)
        {
            // A form sends back what it showed, without the seconds.
            var moment = typed is null || typed == ClassTime.Write(current, zone) ? current : ClassTime.Read(typed, zone);
            if (moment is null) errors[field] = T("날짜와 시각을 2027-03-02 14:00처럼 입력해 주세요.", "Enter a date and time such as 2027-03-02 14:00.");
            return moment;
        }
    }
}
