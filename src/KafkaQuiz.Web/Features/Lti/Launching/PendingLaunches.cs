using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;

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
internal sealed class PendingLaunches(ContextReader reader, IDurableWriter writer, SealedValues sealedValues, TimeProvider time)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromHours(1);

    public static string Address(Guid id) => $"/lti/launches/{id}";

    public async Task<Guid> AddAsync(
        LtiRegistration registration, LaunchMessage message, string browser, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        string data = sealedValues.Seal(new StoredLaunch(registration.Id, browser, message));
        string person = Convert.ToBase64String(Secret.Hash($"{browser} {registration.Id} {message.Subject}"));
        var row = new LtiLaunch
        {
            Id = Guid.CreateVersion7(now),
            ProtectedData = data,
            Browser = browser,
            Person = person,
            ExpiresAt = now + Lifetime,
        };
        await writer.WriteReadCommittedAsync(database => LaunchStatements.AddAsync(database, row), cancellationToken);
        return row.Id;
    }

    /// <returns>Null where it has expired, is finished, belongs to another browser, or its registration was turned off.</returns>
    public async Task<PendingLaunch?> FindAsync(Guid id, string? browser, CancellationToken cancellationToken)
    {
        var row = await reader.ReadAsync(state => LaunchStatements.FindAsync(state, id, time.GetUtcNow()), cancellationToken);
        if (row is null || sealedValues.Open<StoredLaunch>(row.ProtectedData) is not { } stored || stored.Browser != browser) return null;

        var (registration, (course, classroom)) = await reader.ReadAsync(
            state => state.BatchAsync(
                () => LaunchStatements.FindRegistrationAsync(state, stored.Registration),
                () => FindCourseAsync(state, stored.Registration, stored.Message)),
            cancellationToken);
        if (registration is not { DisabledAt: null }) return null;
        return new PendingLaunch(id, row.ExpiresAt, registration, stored.Message) { Course = course, Class = classroom };
    }

    /// <summary>Whether the launch's course is linked to a class by now.</summary>
    public async Task<bool> IsLinkedAsync(PendingLaunch launch, CancellationToken cancellationToken)
    {
        var found = await reader.ReadAsync(state => FindCourseAsync(state, launch.Registration.Id, launch.Message), cancellationToken);
        return found.Course is not null;
    }

    public Task FinishAsync(PendingLaunch launch, CancellationToken cancellationToken) =>
        writer.WriteReadCommittedAsync(database => LaunchStatements.FinishAsync(database, launch.Id), cancellationToken);

    private static ValueTask<(LtiCourse? Course, Classroom? Class)> FindCourseAsync(
        IReadTransaction state, Guid registration, LaunchMessage message) =>
        LaunchStatements.FindCourseAsync(state, registration, message.DeploymentId, message.ContextId);

    private sealed record StoredLaunch(Guid Registration, string Browser, LaunchMessage Message);
}
