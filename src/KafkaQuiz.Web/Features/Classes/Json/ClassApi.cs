using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Assignments.Json;
using KafkaQuiz.Web.Features.Classes.Announcements.Json;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Classes.Enrolment.Json;
using KafkaQuiz.Web.Features.Exams.Live.Json;
using KafkaQuiz.Web.Features.Grades;
using KafkaQuiz.Web.Features.Grades.Appeals;
using KafkaQuiz.Web.Features.Grades.Json;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Grades.Totals.Json;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Classes.Json;

/// <summary>Classes under <c>/api/v1</c>: the same use cases as the pages.</summary>
internal static class ClassApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var classes = MapGroup(api);
        classes.MapGet("", ListAsync).WithSummary("List your classes, newest first");
        classes.MapPost("", CreateAsync).TakeOnce().WithSummary("Create a class (requires the instructor role)");
        classes.MapGet("{id:guid}", GetAsync).WithSummary("Get one of your classes");
        classes.MapPut("{id:guid}", ChangeAsync).ReportLosses()
            .WithSummary("Update a class's name, term or time zone; omitted fields are unchanged");
        classes.MapPost("{id:guid}/copy", CopyAsync).TakeOnce()
            .WithSummary("Copy a class for the next term, with the same assignments on new dates and you as the only member");
        classes.MapPut("{id:guid}/archived", ArchiveAsync).WithSummary("Archive or unarchive a class");
        classes.MapPost("{id:guid}/join-code", OpenAsync).WithSummary("Create a new class code, invalidating the old one");
        classes.MapDelete("{id:guid}/join-code", CloseAsync).WithSummary("Disable joining by class code");
        EnrolmentApi.Map(api, classes);
        AssignmentApi.Map(classes);
        AssignmentProblemApi.Map(classes);
        GradeApi.Map(classes);
        GradeEntryEndpoints.MapApi(classes);
        TotalsApi.Map(classes);
        AppealApi.Map(classes);
        GradeImportApi.Map(classes);
        RosterApi.Map(classes);
        RosterReviewApi.Map(classes);
        InvitationApi.Map(api, classes);
        LiveApi.Map(api, classes);
        Exams.WaitingRooms.WaitingRoomEndpoints.MapApi(classes);
        Assignments.Counting.PracticeOfferEndpoints.MapApi(classes);
        Exams.Sittings.SittingApi.Map(classes);
        AnnouncementApi.Map(classes);
        Mailings.MailingApi.Map(classes);
        Teaching.HelpRequests.HelpApi.Map(classes);
    }

    /// <summary>The group for every endpoint below <c>/classes</c>, including those that higher features map.</summary>
    public static RouteGroupBuilder MapGroup(IEndpointRouteBuilder api) =>
        api.MapGroup("/classes").RequireAuthorization(AccountPolicies.Account).WithTags("classes").AddEndpointFilter(GradeLockFilter.RunAsync);

    /// <param name="Archived">True to archive the class, false to unarchive it.</param>
    internal sealed record ArchivedJson(bool Archived);

    private static async Task<Ok<IReadOnlyList<ClassJson>>> ListAsync(HttpContext http, ClassAccess access, CancellationToken cancellationToken) =>
        TypedResults.Ok<IReadOnlyList<ClassJson>>([.. (await access.OfAsync(http.User, all: true, cancellationToken)).Select(ClassJson.Of)]);

    private static async Task<Results<Ok<ClassJson>, NotFound, ValidationProblem>> CreateAsync(
        HttpContext http, ClassForm body, CreateClass create, CancellationToken cancellationToken) =>
        (await create.HandleAsync(http.User, body, cancellationToken)).ToApi(ClassJson.Of);

    private static async Task<Results<Ok<ClassDetailJson>, NotFound>> GetAsync(
        HttpContext http, Guid id, ReadClass read, ClassMembers members, CancellationToken cancellationToken) =>
        await read.HandleAsync(http.User, id, cancellationToken) is { } view
            ? TypedResults.Ok(new ClassDetailJson(ClassJson.Of(view.Seat), view.Teachers, await members.CountAsync(id, cancellationToken)))
            : TypedResults.NotFound();

    private static async Task<Results<Ok<ClassJson>, NotFound, ValidationProblem>> ChangeAsync(
        HttpContext http, Guid id, ClassForm body, ChangeClass change, CancellationToken cancellationToken) =>
        (await change.HandleAsync(http.User, id, body, cancellationToken)).ToApi(ClassJson.Of);

    private static async Task<Results<Ok<ClassJson>, NotFound, ValidationProblem>> CopyAsync(
        HttpContext http, Guid id, CopyForm? body, CopyClass copy, CancellationToken cancellationToken) =>
        (await copy.HandleAsync(http.User, id, body ?? new(null, null, null, null), cancellationToken)).ToApi(ClassJson.Of);

    private static async Task<Results<Ok<ClassJson>, NotFound, ValidationProblem>> ArchiveAsync(
        HttpContext http, Guid id, ArchivedJson body, ChangeClass change, CancellationToken cancellationToken) =>
        (await change.ArchiveAsync(http.User, id, body.Archived, cancellationToken)).ToApi(ClassJson.Of);

    private static async Task<Results<Ok<ClassJson>, NotFound, ValidationProblem>> OpenAsync(
        HttpContext http, Guid id, ChangeClass change, CancellationToken cancellationToken) =>
        (await change.ChangeCodeAsync(http.User, id, open: true, cancellationToken)).ToApi(ClassJson.Of);

    private static async Task<Results<Ok<ClassJson>, NotFound, ValidationProblem>> CloseAsync(
        HttpContext http, Guid id, ChangeClass change, CancellationToken cancellationToken) =>
        (await change.ChangeCodeAsync(http.User, id, open: false, cancellationToken)).ToApi(ClassJson.Of);
}
