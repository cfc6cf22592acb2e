using System.Globalization;
using KafkaQuiz.Data.Reviews;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Home.Reviews;

/// <summary>Saves a learner's target date, and the daily time that they have until then.</summary>
internal sealed class SetExamDay(KafkaQuizDbContext database, IDurableWriter writer, TimeProvider time)
{
    private const int MostYears = 3;

    /// <param name="learner">Whose.</param>
    /// <param name="typed"><c>2027-06-14</c>; empty where there is no exam any more.</param>
    /// <param name="typedMinutes">Minutes a day; null keeps them.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    /// <returns>What is wrong.</returns>
    public async Task<FormErrors> HandleAsync(Guid learner, string? typed, string? typedMinutes, CancellationToken cancellationToken)
    {
        const int Min = StudyTarget.MinMinutesPerDay;
        const int Max = StudyTarget.MaxMinutesPerDay;
        if (typedMinutes is null) return await SetDayAsync(learner, typed, cancellationToken);
        if (!int.TryParse(typedMinutes, CultureInfo.InvariantCulture, out int minutes) || minutes is < Min or > Max)
            return new("minutesPerDay", T($"{Min}부터 {Max}까지의 숫자를 분 단위로 입력해 주세요.", $"Enter a number of minutes from {Min} to {Max}."));
        if (await SetDayAsync(learner, typed, cancellationToken) is { Count: > 0 } errors) return errors;

        if (minutes != (await DailyMinutes.FindAsync(database, learner, cancellationToken) ?? StudyTarget.DefaultMinutesPerDay))
            await writer.WriteAsync(state => DailyMinutes.SetAsync(state, learner, minutes), cancellationToken);
        return [];
    }

    private async Task<FormErrors> SetDayAsync(Guid learner, string? typed, CancellationToken cancellationToken)
    {
        var exams = database.Set<ExamDay>().Where(exam => exam.LearnerId == learner);
        if (string.IsNullOrWhiteSpace(typed))
        {
            await exams.ExecuteDeleteAsync(cancellationToken);
            return [];
        }

        var today = CalendarDay.At(time.GetUtcNow(), ReaderZone.Current.Zone);
        if (!DateOnly.TryParseExact(typed.Trim(), ExamDay.Format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day))
            return new("day", T("날짜를 2027-06-14처럼 적어 주세요.", "Enter a date such as 2027-06-14."));
        if (day < today || day > today.AddYears(MostYears))
            return new("day", T($"오늘부터 {MostYears}년 안의 날짜를 골라 주세요.", $"Choose a date between today and {MostYears} years from now."));
        var row = new ExamDay { LearnerId = learner, Day = day.ToString(ExamDay.Format, CultureInfo.InvariantCulture) };
        if (!await database.InsertIfAbsentAsync(row, cancellationToken))
            await exams.ExecuteUpdateAsync(set => set.SetProperty(exam => exam.Day, row.Day), cancellationToken);
        return [];
    }
}
