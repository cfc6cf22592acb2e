using System.Security.Claims;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Classes.Enrolment;

/// <summary>
/// Which name a learner's certificate may have. On a roster it is the roster's name or one that an instructor approved; anybody else
/// chooses freely. The certificate of a class goes by that class, the certificate of the course by all of the learner's classes.
/// </summary>
internal sealed class CertificateNames(KafkaQuizDbContext database)
{
    /// <returns>The name to offer; null for a learner who is on no roster, or may not issue a certificate now.</returns>
    public async Task<string?> SuggestForFormAsync(
        ClaimsPrincipal user, Guid? classId, IssuedCertificate? newest, CancellationToken cancellationToken) =>
        user.HasAccount() && newest is null or { RevokedAt: not null, MayBeReplaced: true }
            ? Approved(await EnrolmentsAsync(user.UserId(), classId, cancellationToken)).FirstOrDefault()
            : null;

    /// <summary>Checks a name. One that needs approval is passed on to the instructors.</summary>
    /// <returns>Null if the certificate may have the name; otherwise what to tell the learner.</returns>
    public async Task<string?> CheckOrRequestAsync(Guid user, Guid? classId, string name, CancellationToken cancellationToken)
    {
        var enrolments = await EnrolmentsAsync(user, classId, cancellationToken);
        var approved = Approved(enrolments);
        if (approved.Exists(known => Words(known) == Words(name))) return null;
        var asked = approved.Count > 0
            ? enrolments.Find(member => member.Name.Length > 0) ?? enrolments[0]
            : await FindUnapprovedAsync(enrolments, classId, cancellationToken);
        if (asked is null) return null;

        await database.Set<ClassMember>().Where(member => member.Id == asked.Id)
            .ExecuteUpdateAsync(set => set.SetProperty(member => member.RequestedCertificateName, name), cancellationToken);
        if (approved.Count == 0)
        {
            return T(
                "아직 명단에서 본인 확인이 되지 않았습니다. 강사에게 이 이름의 승인을 요청했으니, 승인된 뒤에 발급하세요.",
                "You have not been approved on the roster yet. Your instructor has been asked to approve this name; you can issue the certificate after that.");
        }

        return T(
            $"명단의 이름({approved[0]})과 달라 강사에게 승인을 요청했습니다. 승인을 기다리거나 명단의 이름으로 발급하세요.",
            $"This differs from your name on the roster ({approved[0]}), so your instructor has been asked to approve it. Wait for approval, or use the name on the roster.");
    }

    /// <summary>An enrolment that awaits approval. An archived class does not hold up the certificate of the course.</summary>
    private async Task<ClassMember?> FindUnapprovedAsync(List<ClassMember> enrolments, Guid? classId, CancellationToken cancellationToken)
    {
        foreach (var member in enrolments.Where(enrolment => enrolment.IsUnverified))
        {
            if (!await RosterRule.Entries(database.Set<ClassMember>(), member.ClassId).AnyAsync(cancellationToken)) continue;
            var running = database.Set<Classroom>().Where(classroom => classroom.Id == member.ClassId && classroom.ArchivedAt == null);
            if (classId is not null || await running.AnyAsync(cancellationToken)) return member;
        }

        return null;
    }

    /// <summary>The latest first.</summary>
    private Task<List<ClassMember>> EnrolmentsAsync(Guid user, Guid? classId, CancellationToken cancellationToken)
    {
        var own = database.Set<ClassMember>().AsNoTracking().Where(member => member.UserId == user && member.Role == ClassRole.Learner);
        own = classId is { } id ? own.Where(member => member.ClassId == id) : own.Enrolled();
        return own.OrderByDescending(member => member.AddedAt).ToListAsync(cancellationToken);
    }

    private static List<string> Approved(List<ClassMember> enrolments) =>
        [.. enrolments.SelectMany(member => new[] { member.CertificateName, member.Name }).Where(name => name.Length > 0)];

    /// <summary>"Lee, Amy" on the roster may be "Amy Lee" on the certificate.</summary>
    private static string Words(string name) =>
        string.Join(' ', name.ToUpperInvariant().Split([' ', ','], StringSplitOptions.RemoveEmptyEntries).Order(StringComparer.Ordinal));
}
