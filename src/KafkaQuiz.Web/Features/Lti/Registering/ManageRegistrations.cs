using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Lti.Registering;

/// <summary>A registered LMS.</summary>
/// <param name="Id">The id of the registration.</param>
/// <param name="Settings">The settings, in the format used to update them.</param>
/// <param name="Courses">The number of its courses that are linked to classes.</param>
public sealed record RegisteredLms(Guid Id, RegistrationForm Settings, int Courses);

/// <summary>Lists, adds, changes and deletes registrations.</summary>
internal sealed class ManageRegistrations(
    KafkaQuizDbContext database, LongWriteGuard longWrites, TimeProvider time, ILogger<ManageRegistrations> log)
{
    public async Task<List<RegisteredLms>> ListAsync(CancellationToken cancellationToken)
    {
        var registrations = await database.Set<LtiRegistration>().AsNoTracking().OrderBy(row => row.Name).ToListAsync(cancellationToken);
        var deployments = await database.Set<LtiDeployment>().AsNoTracking().OrderBy(row => row.DeploymentId)
            .ToListAsync(cancellationToken);
        var courses = await database.Set<LtiCourse>().GroupBy(course => course.RegistrationId)
            .Select(group => new { group.Key, Count = group.Count() })
                .ToDictionaryAsync(row => row.Key, row => row.Count, cancellationToken);
        var deploymentIds = deployments.ToLookup(row => row.RegistrationId, row => row.DeploymentId);
        return registrations.ConvertAll(row =>
            new RegisteredLms(row.Id, RegistrationForm.From(row, [.. deploymentIds[row.Id]]), courses.GetValueOrDefault(row.Id)));
    }

    public async Task<RegisteredLms?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        (await ListAsync(cancellationToken)).Find(lms => lms.Id == id);

    /// <param name="id">The registration to replace; null for a new one.</param>
    /// <param name="form">All of its settings.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<ClassAnswer<RegisteredLms>> SaveAsync(Guid? id, RegistrationForm form, CancellationToken cancellationToken)
    {
        var saved = await database.InOneTransactionAsync(() => WriteAsync(id, form, cancellationToken), cancellationToken);
        if (saved is RegisteredLms lms) log.LogWarning("The LMS registration {Registration} was saved", lms.Id);
        return saved;
    }

    /// <summary>Deletes a registration with its links to courses and accounts. Classes, accounts and grades stay.</summary>
    public Task<ClassAnswer<Guid>> DeleteAsync(Guid id, CancellationToken cancellationToken) =>
        database.InOneTransactionAsync<ClassAnswer<Guid>>(
        async () =>
        {
            var row = database.Set<LtiRegistration>().Where(known => known.Id == id);
            if (await row.AsNoTracking().SingleOrDefaultAsync(cancellationToken) is not { } registration) return new Missing();
            if (registration.DisabledAt is null)
                return new FormErrors("", T("사용 중인 등록은 삭제할 수 없습니다. 먼저 연동을 끄세요.", "The registration is in use. Turn it off first."));

            var courses = database.Set<LtiCourse>().Where(course => course.RegistrationId == id);
            if (await longWrites.CheckUnlinkingAsync(courses, classroom: null, cancellationToken) is { } refusal) return refusal;

            string provider = registration.LoginProvider;
            await database.UserLogins.Where(login => login.LoginProvider == provider).ExecuteDeleteAsync(cancellationToken);
            await row.ExecuteDeleteAsync(cancellationToken);
            return id;
        },
        cancellationToken);

    private async Task<ClassAnswer<RegisteredLms>> WriteAsync(Guid? id, RegistrationForm form, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var registrations = database.Set<LtiRegistration>().AsNoTracking();
        var registration = id is null
            ? new LtiRegistration { Id = Guid.CreateVersion7(now), CreatedAt = now }
            : await registrations.SingleOrDefaultAsync(row => row.Id == id, cancellationToken);
        if (registration is null) return new Missing();
        if (form.Fill(registration) is { Count: > 0 } errors) return errors;

        bool isTaken = await registrations.AnyAsync(
            row => row.Id != registration.Id && row.Issuer == registration.Issuer && row.ClientId == registration.ClientId,
            cancellationToken);
        if (isTaken)
            return new FormErrors("clientId", T("발급자와 클라이언트 ID가 같은 등록이 이미 있습니다.", "This issuer and client id are already registered."));

        registration.DisabledAt = form.Disabled == true ? registration.DisabledAt ?? now : null;
        database.Entry(registration).State = id is null ? EntityState.Added : EntityState.Modified;
        await database.Set<LtiDeployment>().Where(row => row.RegistrationId == registration.Id).ExecuteDeleteAsync(cancellationToken);
        database.AddRange(
            form.DeploymentIds.Select(deployment => new LtiDeployment { RegistrationId = registration.Id, DeploymentId = deployment }));
        await database.SaveChangesAsync(cancellationToken);
        return (await FindAsync(registration.Id, cancellationToken))!;
    }
}
