using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Lti.Launching;

/// <summary>A valid launch that is not finished yet.</summary>
internal sealed record PendingLaunch(Guid Id, DateTimeOffset ExpiresAt, LtiRegistration Registration, LaunchMessage Message)
{
    /// <summary>Null until an instructor links the LMS course to a class.</summary>
    public LtiCourse? Course { get; init; }

    /// <summary>The class of <see cref="Course"/>.</summary>
    public Classroom? Class { get; init; }

    public string Address => PendingLaunches.Address(Id);

    public ExternalLogin Login => new(Registration.LoginProvider, Message.Subject) { LmsName = Registration.Name };
}

/// <summary>
/// Keeps launches across the pages that ask for consent or a choice. Only the browser that began a launch can go on with it.
/// </summary>
internal sealed class PendingLaunches(KafkaQuizDbContext database, SealedValues sealedValues, TimeProvider time)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromHours(1);

    public static string Address(Guid id) => $"/lti/launches/{id}";

    public async Task<Guid> AddAsync(
        LtiRegistration registration, LaunchMessage message, string browser, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        string data = sealedValues.Seal(new StoredLaunch(registration.Id, browser, message));
        string person = Convert.ToBase64String(Secret.Hash($"{browser} {registration.Id} {message.Subject}"));

        // Otherwise the browser's history would lead this person into a launch that the previous one left unfinished.
        await database.Set<LtiLaunch>().Where(launch => launch.Browser == browser && launch.Person != person)
            .ExecuteDeleteAsync(cancellationToken);
        var row = new LtiLaunch
        {
            Id = Guid.CreateVersion7(now),
            ProtectedData = data,
            Browser = browser,
            Person = person,
            ExpiresAt = now + Lifetime,
        };
        database.Add(row);
        await database.SaveChangesAsync(cancellationToken);
        return row.Id;
    }

    /// <returns>Null where it has expired, is finished, belongs to another browser, or its registration was turned off.</returns>
    public async Task<PendingLaunch?> FindAsync(Guid id, string? browser, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var row = await database.Set<LtiLaunch>().AsNoTracking()
            .SingleOrDefaultAsync(launch => launch.Id == id && launch.ExpiresAt > now, cancellationToken);
        if (row is null || sealedValues.Open<StoredLaunch>(row.ProtectedData) is not { } stored || stored.Browser != browser) return null;

        var registration = await database.Set<LtiRegistration>().AsNoTracking()
            .SingleOrDefaultAsync(known => known.Id == stored.Registration && known.DisabledAt == null, cancellationToken);
        if (registration is null) return null;

        var launch = new PendingLaunch(id, row.ExpiresAt, registration, stored.Message);
        if (await CourseOf(launch).AsNoTracking().SingleOrDefaultAsync(cancellationToken) is not { } course) return launch;
        var classroom = await database.Set<Classroom>().AsNoTracking()
            .SingleAsync(linked => linked.Id == course.ClassId, cancellationToken);
        return launch with { Course = course, Class = classroom };
    }

    public IQueryable<LtiCourse> CourseOf(PendingLaunch launch) => database.Set<LtiCourse>().Where(course =>
        course.RegistrationId == launch.Registration.Id
        && course.DeploymentId == launch.Message.DeploymentId
        && course.ContextId == launch.Message.ContextId);

    public Task FinishAsync(PendingLaunch launch, CancellationToken cancellationToken) =>
        database.Set<LtiLaunch>().Where(row => row.Id == launch.Id).ExecuteDeleteAsync(cancellationToken);

    private sealed record StoredLaunch(Guid Registration, string Browser, LaunchMessage Message);
}
