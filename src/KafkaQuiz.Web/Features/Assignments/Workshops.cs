namespace KafkaQuiz.Web.Features.Assignments;

internal static class Workshops
{
    /// <summary>The checkbox of a new assignment's form that asks for <see cref="KeepOpen"/>.</summary>
    public const string KeepOpenField = "keepOpen";

    /// <summary>Whether it is a company's class or a workshop, by the rule of <see cref="ClassPeriods"/>.</summary>
    public static async Task<bool> FoldsSemesterSettingsAsync(
        this KafkaQuizDbContext database, Classroom classroom, CancellationToken cancellationToken)
    {
        if (classroom.IsCompany) return true;
        var classId = classroom.Id;
        var assignments = await database.Set<Assignment>().AsNoTracking().Where(row => row.ClassId == classId).ToListAsync(cancellationToken);
        return new ClassPeriods(new ClassCalendar(classroom), assignments).AreDays;
    }

    /// <summary>Rooms overrun, so a workshop's work takes late submissions. Exams and work with its own late settings close as they say.</summary>
    public static AssignmentForm KeepOpen(AssignmentForm form, Classroom classroom)
    {
        bool closesAsTyped = form.What == AssignmentForm.Offline
            || !string.IsNullOrWhiteSpace(form.ClosesAt)
            || !string.IsNullOrWhiteSpace(form.Minutes)
            || !string.IsNullOrWhiteSpace(form.Options.AccessCode)
            || form.Release == AssignmentTexts.Key(ResultRelease.WhenClosed);
        var calendar = new ClassCalendar(classroom);
        if (closesAsTyped || ClassTime.Read(form.DueAt ?? "", calendar.Zone) is not { } due) return form;
        return form with { ClosesAt = ClassTime.Write(ClassPeriods.GetWorkshopClosingTime(calendar, due), calendar.Zone) };
    }
}
