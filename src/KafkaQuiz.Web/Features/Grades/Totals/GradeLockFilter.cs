using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Web.Features.Grades.Totals.Pages;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>Turns the writer's refusal to change locked grades into an answer, for every route of a class.</summary>
internal static class GradeLockFilter
{
    public static async ValueTask<object?> RunAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        try
        {
            return await next(context);
        }
        catch (GradesLockedException refusal)
        {
            var errors = GradeLock.Check(refusal.Classroom)!;
            if (context.HttpContext.Request.Path.StartsWithSegments("/api")) return errors.ToProblem();
            return GradesLockedPage.Render(new(refusal.Classroom, errors)).WithStatus(errors);
        }
    }
}
