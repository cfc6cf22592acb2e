using KafkaQuiz.Web.Features.Classes.Json;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Teaching.Schedules.Pages;

namespace KafkaQuiz.Web.Features.Teaching.Schedules;

/// <summary>A whole term at once (docs/reference/classes.md#the-list): plans, the list of work, and shifting its dates.</summary>
internal static class SchedulesSetup
{
    public static void AddSchedules(this IServiceCollection services) =>
        services.AddScoped<ReadSchedule>().AddScoped<ApplyPlan>().AddScoped<ChangeDates>().AddScoped<ShiftDates>()
            .AddScoped<DeleteAssignments>().AddScoped<EditWorkList>().AddScoped<AssignOwnLabs>().AddScoped<ShowPlan>()
            .AddScoped<ReadScheduleDetails>();

    public static void MapSchedulePages(this IEndpointRouteBuilder site) => SchedulePages.Map(ClassPages.MapGroup(site));

    public static void MapSchedulesApi(this IEndpointRouteBuilder api) => ScheduleApi.Map(ClassApi.MapGroup(api));
}
