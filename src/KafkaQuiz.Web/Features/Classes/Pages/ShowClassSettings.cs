using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Classes.Pages;

/// <summary>Shows the settings of a class to those who manage it: as they were typed, or else as they are stored.</summary>
internal sealed class ShowClassSettings(ClassAccess access, KafkaQuizDbContext database)
{
    public async Task<IResult> HandleAsync(HttpContext http, Guid id, ClassForm? typed, FormErrors errors)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Manage, http.RequestAborted) is not { } seat) return TypedResults.NotFound();
        var form = typed ?? new(seat.Class.Name, seat.Class.Term, seat.Class.TimeZone)
        {
            DropLowest = seat.Class.DropLowest,
            RemindsOfDue = seat.Class.RemindsOfDue,
            IsCompany = seat.Class.IsCompany,
        };
        bool usesSemester = errors.Count > 0 || !string.IsNullOrEmpty(form.Term) || form.DropLowest > 0;
        bool folds = !usesSemester && await database.FoldsSemesterSettingsAsync(seat.Class, http.RequestAborted);
        return ClassSettingsPage.Render(new(seat, form, errors, folds))
            .WithStatus(errors);
    }
}
