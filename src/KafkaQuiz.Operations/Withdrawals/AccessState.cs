using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Privacy;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Operations.Withdrawals;

/// <summary>Everything in a database that can be withdrawn: who may sign in, what they may do, and what the site vouches for.</summary>
internal sealed class AccessState
{
    /// <summary>Stands for data that is gone. Nothing is valid in it, and nothing is recorded as withdrawn.</summary>
    public static AccessState Unknown { get; } = new();

    public Dictionary<Guid, SignInState> Accounts { get; private init; } = [];

    /// <summary>See <see cref="DeletedAccounts"/>.</summary>
    public HashSet<string> DeletionMarkers { get; private init; } = [];

    /// <summary>See <see cref="LostGrants"/>.</summary>
    public HashSet<string> LostGrantMarkers { get; private init; } = [];

    public ILookup<Guid, IdentityUserRole<Guid>> Roles { get; private init; } =
        Array.Empty<IdentityUserRole<Guid>>().ToLookup(role => role.UserId);

    public Guid LearnerRole { get; private init; }

    public Guid AdministratorRole { get; private init; }

    public HashSet<Guid> OpenSessions { get; private init; } = [];

    public HashSet<Guid> ValidTokens { get; private init; } = [];

    public HashSet<Guid> AdministratorLinks { get; private init; } = [];

    public HashSet<Guid> Relays { get; private init; } = [];

    public Dictionary<Guid, string?> JoinCodes { get; private init; } = [];

    public Dictionary<Guid, ClassMember> Members { get; private init; } = [];

    public Dictionary<Guid, ClassInvitation> Invitations { get; private init; } = [];

    public Dictionary<Guid, RosterChange> RosterChanges { get; private init; } = [];

    /// <summary>The assignments that have an access code or sittings, with only those columns.</summary>
    public Dictionary<Guid, Assignment> CodedExams { get; private init; } = [];

    public List<RosterOptOut> OptOuts { get; private init; } = [];

    public Dictionary<string, Guid?> BankOwners { get; private init; } = [];

    public List<BankShare> BankShares { get; private init; } = [];

    public List<BankClassGrant> BankGrants { get; private init; } = [];

    public Dictionary<string, Guid?> LabOwners { get; private init; } = [];

    public List<InstructorLabShare> LabShares { get; private init; } = [];

    public List<CompletedCourse> RevokedCompletions { get; private init; } = [];

    public List<IssuedCertificate> RevokedCertificates { get; private init; } = [];

    public List<CertificatePlace> Places { get; private init; } = [];

    public List<StoredIssuerKey> IssuerKeys { get; private init; } = [];

    public Dictionary<Guid, LtiRegistration> Registrations { get; private init; } = [];

    public List<LtiDeployment> Deployments { get; private init; } = [];

    public List<LtiKey> LtiKeys { get; private init; } = [];

    public bool HasDeleted(Guid user) => DeletionMarkers.Contains(DeletedAccounts.MarkerOf(user));

    /// <summary>Whether it lacks a grant only because of an earlier restore.</summary>
    public bool HasLost(string marker) => LostGrantMarkers.Contains(marker);

    /// <summary>Ids are random, so a single account that both know shows that they are states of one site.</summary>
    public bool KnowsAnybodyOf(AccessState other) => other.Accounts.Keys.Any(user => Accounts.ContainsKey(user) || HasDeleted(user));

    public static async Task<AccessState> ReadAsync(KafkaQuizDbContext database, CancellationToken cancel)
    {
        database.Database.SetCommandTimeout(0);
        var roleIds = await Rows<Role>().ToDictionaryAsync(role => role.Name!, role => role.Id, cancel);
        return new AccessState
        {
            Accounts = await SignInState.ReadAllAsync(database, cancel),
            DeletionMarkers = await DeletedAccounts.ListAsync(database, cancel),
            LostGrantMarkers = await LostGrants.ListAsync(database, cancel),
            Roles = (await Rows<IdentityUserRole<Guid>>().ToListAsync(cancel)).ToLookup(role => role.UserId),
            LearnerRole = roleIds.GetValueOrDefault(Data.Accounts.Roles.Learner),
            AdministratorRole = roleIds.GetValueOrDefault(Data.Accounts.Roles.Administrator),
            OpenSessions = await Rows<UserSession>().Where(row => row.EndedAt == null).Select(row => row.Id).ToHashSetAsync(cancel),
            ValidTokens = await Rows<PersonalAccessToken>().Where(row => row.RevokedAt == null)
                .Select(row => row.Id).ToHashSetAsync(cancel),
            AdministratorLinks = await Rows<AdministratorInvitation>().Where(row => row.UsedAt == null)
                .Select(row => row.Id).ToHashSetAsync(cancel),
            Relays = await Rows<LabRelay>().Select(row => row.Id).ToHashSetAsync(cancel),
            JoinCodes = await Rows<Classroom>().ToDictionaryAsync(row => row.Id, row => row.JoinCode, cancel),
            Members = await Rows<ClassMember>().ToDictionaryAsync(row => row.Id, cancel),
            Invitations = await Rows<ClassInvitation>().ToDictionaryAsync(row => row.MemberId, cancel),
            RosterChanges = await Rows<RosterChange>().ToDictionaryAsync(row => row.Id, cancel),
            CodedExams = await Rows<Assignment>().Where(row => row.AccessCode != "" || row.Sittings != "")
                .Select(row => new Assignment { Id = row.Id, AccessCode = row.AccessCode, Sittings = row.Sittings })
                .ToDictionaryAsync(row => row.Id, cancel),
            OptOuts = await Rows<RosterOptOut>().ToListAsync(cancel),
            BankOwners = await Rows<QuestionBank>().ToDictionaryAsync(row => row.Key, row => row.OwnerId, cancel),
            BankShares = await Rows<BankShare>().ToListAsync(cancel),
            BankGrants = await Rows<BankClassGrant>().ToListAsync(cancel),
            LabOwners = await Rows<InstructorLab>().Select(row => new { row.Id, row.OwnerId })
                .ToDictionaryAsync(row => row.Id, row => row.OwnerId, cancel),
            LabShares = await Rows<InstructorLabShare>().ToListAsync(cancel),
            RevokedCompletions = await Rows<CompletedCourse>().Where(row => row.RevokedAt != null).ToListAsync(cancel),
            RevokedCertificates = await Rows<IssuedCertificate>().Where(row => row.RevokedAt != null).ToListAsync(cancel),
            Places = await Rows<CertificatePlace>().ToListAsync(cancel),
            IssuerKeys = await Rows<StoredIssuerKey>().ToListAsync(cancel),
            Registrations = await Rows<LtiRegistration>().ToDictionaryAsync(row => row.Id, cancel),
            Deployments = await Rows<LtiDeployment>().ToListAsync(cancel),
            LtiKeys = await Rows<LtiKey>().ToListAsync(cancel),
        };

        IQueryable<T> Rows<T>() where T : class => database.Set<T>().AsNoTracking();
    }
}
