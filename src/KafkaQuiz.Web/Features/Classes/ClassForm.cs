using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Json;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Classes;

/// <summary>The fields for creating or updating a class.</summary>
/// <param name="Name">The name of the class.</param>
/// <param name="Term">The term, such as <c>2027-1학기</c>; optional.</param>
/// <param name="TimeZone">An IANA time zone id; defaults to the time zone of the class's creator.</param>
[WritesBack(typeof(ClassJson))]
public sealed record ClassForm(string? Name, string? Term, string? TimeZone)
{
    /// <summary>Most results that a total can leave out.</summary>
    internal const int MostDropped = 10;

    /// <summary>The maximum number of lowest results dropped from a learner's total; unchanged if omitted.</summary>
    public int? DropLowest { get; init; }

    /// <summary>Whether learners are emailed a reminder one day before unsubmitted work is due; unchanged if omitted.</summary>
    public bool? RemindsOfDue { get; init; }

    /// <summary>
    /// The number of years, 0 to 10, for which the class retains the name and grades of a learner who leaves; with 0, the name is erased
    /// immediately on leaving. Unchanged if omitted; a new class retains them for 5 years once it has a roster.
    /// </summary>
    public int? RecordYears { get; init; }

    /// <summary>
    /// Whether it is a company's class, whose pages leave out terms, letter grades, late credit and dropped results. Unchanged if omitted.
    /// </summary>
    public bool? IsCompany { get; init; }

    /// <summary>True for the page, until the user has confirmed the new zone. The API gives times as instants, which do not change.</summary>
    internal bool AsksAboutZone { get; init; }

    /// <summary>Writes the form into a class.</summary>
    /// <returns>What is wrong with it; nothing is written then.</returns>
    internal FormErrors Fill(Classroom classroom)
    {
        var errors = new FormErrors();
        if (DisplayName.Read(Name, out var fault) is not { } name) errors["name"] = fault;
        else classroom.Name = name;
        if (ReadOptional(Term, out fault) is not { } term) errors["term"] = fault;
        else classroom.Term = term;
        var zone = string.IsNullOrWhiteSpace(TimeZone) ? ReaderZone.Current.Zone : ReaderZone.Find(TimeZone.Trim());
        if (zone is null || zone.Id.Length > Classroom.TimeZoneMaxLength) errors["timeZone"] = T("목록에 있는 시간대를 선택해 주세요.", "Choose a time zone from the list, such as Asia/Seoul.");
        else classroom.TimeZone = zone.Id;
        if (DropLowest is < 0 or > MostDropped) errors["dropLowest"] = T($"0에서 {MostDropped} 사이의 정수를 입력해 주세요.", $"Enter a whole number from 0 to {MostDropped}.");
        else classroom.DropLowest = DropLowest ?? classroom.DropLowest;
        classroom.RemindsOfDue = RemindsOfDue ?? classroom.RemindsOfDue;
        classroom.IsCompany = IsCompany ?? classroom.IsCompany;
        if (RecordYears is < 0 or > RecordRetention.MaxYears)
            errors["recordYears"] = T($"0에서 {RecordRetention.MaxYears} 사이의 정수를 입력해 주세요.", $"Enter a whole number from 0 to {RecordRetention.MaxYears}.");
        else if (RecordYears is { } years) (classroom.KeepsRecords, classroom.RecordYears) = (years > 0, years);
        return errors;
    }

    /// <summary>A line that may be left out.</summary>
    /// <returns>The line, empty where nothing was typed; null where it cannot be kept, for <paramref name="fault"/>.</returns>
    internal static string? ReadOptional(string? typed, out string fault)
    {
        fault = "";
        return string.IsNullOrWhiteSpace(typed) ? "" : DisplayName.Read(typed, out fault);
    }
}
