using System.Linq.Expressions;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Operations;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Operations;

public sealed class WithdrawalsOnSqliteTests(TemporaryDatabase database) : WithdrawalTests(database), IClassFixture<TemporaryDatabase>;

[Trait("Category", "PostgreSql")]
public sealed class WithdrawalsOnPostgreSqlTests(PostgreSqlDatabase database)
    : WithdrawalTests(database), IClassFixture<PostgreSqlDatabase>;

/// <summary>A restore does not bring back what was withdrawn since its backup.</summary>
public abstract class WithdrawalTests(ITestDatabase database) : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 12, 1, 9, 0, 0, TimeSpan.Zero);
    private static readonly Guid Instructor = new(2, 0, 0, new byte[8]);

    private readonly string _folder = Directory.CreateTempSubdirectory("kafkaquiz-withdrawals-").FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        TemporaryDatabase.Delete(_folder);
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task Withdrawals_of_accounts_outlast_a_restore_and_everybody_else_stays_signed_in()
    {
        var (changed, deleted, untouched) = (await AddAccountAsync(), await AddAccountAsync(), await AddAccountAsync());
        string backup = await BackUpAsync();
        await using var context = database.Open();
        await ChangePasswordAsync(changed, "new");
        await EndSessionsAndTokensAsync(changed);
        await context.UserRoles.Where(row => row.UserId == changed).ExecuteDeleteAsync(Token);
        await context.UserLogins.Where(row => row.UserId == changed).ExecuteDeleteAsync(Token);
        await context.UserPasskeys.Where(row => row.UserId == changed).ExecuteDeleteAsync(Token);
        await context.UserTokens.Where(row => row.UserId == changed)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.Value, "used"), Token);
        await AddAsync(CreatePasskey(changed, [.. changed.ToByteArray(), 2]));
        await DeleteAsync(deleted);

        var report = (await RestoreAsync(backup)).Withdrawals;

        Assert.Equal("new: 0 sessions, 0 tokens, 0 roles, 0 logins", await DescribeAsync(changed));
        Assert.Equal("used", (await SingleAsync<IdentityUserToken<Guid>>(row => row.UserId == changed)).Value);
        Assert.Equal(17, (await SingleAsync<IdentityUserPasskey<Guid>>(row => row.UserId == changed)).CredentialId.Length);
        Assert.False(await context.Users.AnyAsync(user => user.Id == deleted, Token));
        Assert.Equal("old: 1 sessions, 1 tokens, 1 roles, 1 logins", await DescribeAsync(untouched));
        Assert.Equal((1, 1, 1, false, null),
            (report.DeletedAccounts, report.SignIns, report.Roles, report.IsHistoryLost, report.LateFailure));
    }

    [Fact]
    public async Task Withdrawals_in_classes_banks_certificates_and_an_LMS_outlast_a_restore()
    {
        var (owner, colleague, leaver) = (await AddAccountAsync(), await AddAccountAsync(), await AddAccountAsync());
        var classroom = new Classroom { Id = Guid.NewGuid(), JoinCode = "LEAKED23", CreatedAt = Now };
        var assistant = new ClassMember { Id = Guid.NewGuid(), ClassId = classroom.Id, UserId = colleague, Role = ClassRole.Assistant };
        var learner = new ClassMember { Id = Guid.NewGuid(), ClassId = classroom.Id, UserId = leaver, Name = "김하나" };
        var completion = new CompletedCourse { Id = Guid.NewGuid(), LearnerId = owner, ClassId = classroom.Id, Record = "{}" };
        var certificate = new IssuedCertificate { Number = "KQ-1", CompletionId = completion.Id, Place = 7 };
        var (place, key) = (new CertificatePlace { Place = 7 }, new StoredIssuerKey { Multikey = "old", ProtectedSecret = "leaked" });
        var share = new BankShare { BankKey = "bank-1", UserId = colleague };
        var lms = new LtiRegistration { Id = Guid.NewGuid(), CreatedAt = Now };
        assistant.AddedAt = learner.AddedAt = completion.CompletedAt = completion.RecordedAt = certificate.IssuedAt = key.CreatedAt = Now;
        await using var context = database.Open();
        context.AddRange(classroom, assistant, learner, completion, certificate, place, key, share, lms);
        context.Add(new QuestionBank { Key = share.BankKey, OwnerId = owner, CreatedAt = Now });
        await context.SaveChangesAsync(Token);
        string backup = await BackUpAsync();
        (classroom.JoinCode, assistant.RemovedAt, key.ProtectedSecret) = (null, Now, null);
        (completion.RevokedAt, certificate.RevokedAt, certificate.RevokedReason, place.RevokedAt) = (Now, Now, "대리 응시", Now);
        context.RemoveRange(share, lms);
        context.Add(new CertificatePlace { Place = 8, RevokedAt = Now });
        context.Add(new StoredIssuerKey { Multikey = "new", ProtectedSecret = "new", CreatedAt = Now });
        await context.SaveChangesAsync(Token);
        await context.InOneTransactionAsync(
            () => Erasure.PlacesAsync(
                context, ResultWriter.WithoutListeners, classroom.Id, [learner.Id], haveLeft: true, Now, Token), Token);

        var report = (await RestoreAsync(backup)).Withdrawals;

        Assert.Null((await SingleAsync<Classroom>(row => row.Id == classroom.Id)).JoinCode);
        Assert.NotNull((await SingleAsync<ClassMember>(row => row.Id == assistant.Id)).RemovedAt);
        Assert.True(await SingleAsync<ClassMember>(row => row.Id == learner.Id) is { Name: "", UserId: null, LeftAt: not null });
        Assert.NotNull((await SingleAsync<CompletedCourse>(row => row.Id == completion.Id)).RevokedAt);
        Assert.Equal("대리 응시", (await SingleAsync<IssuedCertificate>(row => row.RevokedAt != null)).RevokedReason);
        Assert.Equal(2, await context.Set<CertificatePlace>().CountAsync(row => row.RevokedAt != null, Token));
        Assert.Equal("new", (await SingleAsync<StoredIssuerKey>(row => row.ProtectedSecret != null)).Multikey);
        Assert.False(await context.Set<BankShare>().AnyAsync(Token));
        Assert.NotNull((await SingleAsync<LtiRegistration>(row => row.Id == lms.Id)).DisabledAt);
        Assert.Equal((2, 1, null), (report.ClassPlaces, report.Certificates, report.LateFailure));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_restore_has_each_LMS_course_compared_first_also_in_a_new_database(bool isNew)
    {
        await AddAccountAsync();
        var classroom = new Classroom { Id = Guid.NewGuid(), CreatedAt = Now };
        var lms = new LtiRegistration { Id = Guid.NewGuid(), ClientId = $"{classroom.Id}", CreatedAt = Now };
        var course = new LtiCourse { Id = Guid.NewGuid(), RegistrationId = lms.Id, ClassId = classroom.Id, CreatedAt = Now };
        var column = new LtiLineItem { Id = Guid.NewGuid(), CourseId = course.Id, ResultsReadAt = Now };
        await using var context = database.Open();
        context.AddRange(classroom, lms, course, column);
        await context.SaveChangesAsync(Token);
        var target = isNew ? new Sqlite.SqliteEngine(Path.Combine(_folder, "new.db"), _folder) : database.Engine;

        await ServerBackup.RestoreAsync(target, await BackUpAsync(), _folder, Now, Token);

        await using var restored = DatabaseMove.Open(target);
        Assert.Equal(LtiCourse.Restored, (await restored.Set<LtiCourse>().SingleAsync(row => row.Id == course.Id, Token)).GradeProblem);
        Assert.Null((await restored.Set<LtiLineItem>().SingleAsync(row => row.Id == column.Id, Token)).ResultsReadAt);
    }

    [Fact]
    public async Task What_is_withdrawn_while_the_backup_is_being_copied_stays_withdrawn()
    {
        var (changed, deleted) = (await AddAccountAsync(), await AddAccountAsync());
        string backup = await BackUpAsync();

        await ServerBackup.RestoreAsync(database.Engine, backup, _folder, Now, progress: null, WithdrawAsync, Token);

        Assert.Equal("new: 0 sessions, 0 tokens, 1 roles, 1 logins", await DescribeAsync(changed));
        await using var context = database.Open();
        Assert.False(await context.Users.AnyAsync(user => user.Id == deleted, Token));

        async Task WithdrawAsync()
        {
            await ChangePasswordAsync(changed, "new");
            await EndSessionsAndTokensAsync(changed);
            await DeleteAsync(deleted);
        }
    }

    [Fact]
    public async Task A_less_old_backup_after_an_older_one_brings_back_its_accounts_and_roles_but_nothing_withdrawn()
    {
        var (promoted, changed) = (await AddAccountAsync(), await AddAccountAsync());
        await using var context = database.Open();
        await context.UserRoles.Where(row => row.UserId == promoted).ExecuteDeleteAsync(Token);
        string monday = await BackUpAsync();
        var (newcomer, deleted) = (await AddAccountAsync(), await AddAccountAsync());
        await AddAsync(new IdentityUserRole<Guid> { UserId = promoted, RoleId = Instructor }, CreateSession(changed, Now.AddDays(1)));
        await ChangePasswordAsync(changed, "of Tuesday");
        string wednesday = await BackUpAsync();
        await ChangePasswordAsync(changed, "of Thursday");
        await DeleteAsync(deleted);

        await RestoreAsync(monday);
        var report = (await RestoreAsync(wednesday)).Withdrawals;

        Assert.Equal("old: 1 sessions, 1 tokens, 1 roles, 1 logins", await DescribeAsync(promoted));
        Assert.StartsWith("of Thursday", await DescribeAsync(changed), StringComparison.Ordinal);
        Assert.Equal(newcomer, Assert.Single(report.UnknownAccounts));
        Assert.False(await context.Users.AnyAsync(user => user.Id == deleted, Token));
    }

    [Theory]
    [InlineData("missing")]
    [InlineData("damaged")]
    [InlineData("empty")]
    public async Task Without_the_replaced_data_all_sessions_and_tokens_end_and_the_restore_says_so(string state)
    {
        var user = await AddAccountAsync();
        var engine = new SqliteEngine(Path.Combine(_folder, "kafkaquiz.db"), _folder);
        if (state == "damaged") await File.WriteAllTextAsync(engine.Place, "not a database", Token);
        if (state == "empty") await engine.TryPrepareAsync(Token);

        var result = await ServerBackup.RestoreAsync(engine, await BackUpAsync(), _folder, Now, Token);

        Assert.True(result.Withdrawals.IsHistoryLost);
        await using var restored = TemporaryDatabase.Open(engine.Place);
        Assert.Equal("old: 0 sessions, 0 tokens, 1 roles, 1 logins", await DescribeAsync(restored, user));
    }

    private static UserSession CreateSession(Guid user, DateTimeOffset seen) =>
        new() { Id = Guid.NewGuid(), UserId = user, CreatedAt = Now, LastSeenAt = seen };

    private static IdentityUserPasskey<Guid> CreatePasskey(Guid user, byte[] id) => new()
    {
        UserId = user,
        CredentialId = id,
        Data = new IdentityPasskeyData { PublicKey = [1], AttestationObject = [1], ClientDataJson = [1], CreatedAt = Now },
    };

    private static async Task<string> DescribeAsync(KafkaQuizDbContext context, Guid user)
    {
        string? password = await context.Users.Where(row => row.Id == user).Select(row => row.PasswordHash).SingleAsync(Token);
        int sessions = await context.Set<UserSession>().CountAsync(row => row.UserId == user && row.EndedAt == null, Token);
        int tokens = await context.Set<PersonalAccessToken>().CountAsync(row => row.UserId == user && row.RevokedAt == null, Token);
        int roles = await context.UserRoles.CountAsync(row => row.UserId == user, Token);
        int logins = await context.UserLogins.CountAsync(row => row.UserId == user, Token);
        return $"{password}: {sessions} sessions, {tokens} tokens, {roles} roles, {logins} logins";
    }

    private async Task<string> DescribeAsync(Guid user)
    {
        await using var context = database.Open();
        return await DescribeAsync(context, user);
    }

    private async Task<T> SingleAsync<T>(Expression<Func<T, bool>> condition) where T : class
    {
        await using var context = database.Open();
        return await context.Set<T>().SingleAsync(condition, Token);
    }

    private async Task AddAsync(params object[] rows)
    {
        await using var context = database.Open();
        context.AddRange(rows);
        await context.SaveChangesAsync(Token);
    }

    private async Task<Guid> AddAccountAsync()
    {
        var id = Guid.NewGuid();
        await AddAsync(
            new User { Id = id, NormalizedUserName = $"{id}", Email = $"{id}@example.com", PasswordHash = "old", CreatedAt = Now },
            CreateSession(id, Now),
            CreatePasskey(id, id.ToByteArray()),
            new PersonalAccessToken { Id = Guid.NewGuid(), UserId = id, Hash = Secret.Hash($"{id}"), CreatedAt = Now, ExpiresAt = Now },
            new IdentityUserRole<Guid> { UserId = id, RoleId = Instructor },
            new IdentityUserLogin<Guid> { UserId = id, LoginProvider = "sso", ProviderKey = $"{id}" },
            new IdentityUserClaim<Guid> { UserId = id, ClaimType = "number", ClaimValue = "1" },
            new IdentityUserToken<Guid> { UserId = id, LoginProvider = "store", Name = "RecoveryCodes", Value = "unused" });
        return id;
    }

    private async Task ChangePasswordAsync(Guid user, string hash)
    {
        await using var context = database.Open();
        await context.Users.Where(row => row.Id == user).ExecuteUpdateAsync(set => set.SetProperty(row => row.PasswordHash, hash), Token);
    }

    private async Task EndSessionsAndTokensAsync(Guid user)
    {
        await using var context = database.Open();
        await context.Set<UserSession>().Where(row => row.UserId == user)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.EndedAt, Now), Token);
        await context.Set<PersonalAccessToken>().Where(row => row.UserId == user)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.RevokedAt, Now), Token);
    }

    private async Task DeleteAsync(Guid user)
    {
        await using var context = database.Open();
        await context.InOneTransactionAsync(() => Erasure.AccountAsync(context, ResultWriter.WithoutListeners, user, Now, Token), Token);
    }

    private async Task<string> BackUpAsync()
    {
        string file = Path.Combine(_folder, $"{Guid.NewGuid():n}.db");
        await ServerBackup.SaveAsync(database.Engine, file, Token);
        return file;
    }

    private Task<RestoreResult> RestoreAsync(string backup) => ServerBackup.RestoreAsync(database.Engine, backup, _folder, Now, Token);
}
