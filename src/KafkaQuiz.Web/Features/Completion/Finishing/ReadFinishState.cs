using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Grades;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Teaching.Inbox;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Completion.Finishing;

/// <summary>Reads what is left to do before a class is finished, and who would complete it now.</summary>
internal sealed class ReadFinishState(
    ClassAccess access,
    Gradebook gradebook,
    ReadFinalGrades finalGrades,
    FinalGradeChecks checks,
    ReadInbox inbox,
    CloseClassWork work,
    ClassCompletionReport report,
    JudgeClass judge,
    KafkaQuizDbContext database,
    Settings settings)
{
    /// <summary>The state with the open work and decisions, which only the page and its API show.</summary>
    public async Task<FinishState?> ReadWithStepsAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await HandleAsync(user, classId, cancellationToken) is not { } state) return null;

        // Finishing settles the kinds that are left out, and closing turns the blanks of online work into missing work.
        var unfinished = await work.ListAsync(state.Grades.Gradebook, cancellationToken);
        bool hasLastingBlanks = state.Grades.Blanks > unfinished.Where(open => open.IsOpen).Sum(open => open.Missing);
        var items = (await checks.ListAsync(state.Grades, cancellationToken))
            .Where(item => item.Kind is not ("not-closed" or "unreleased") && (item.Kind != "blanks" || hasLastingBlanks))
            .ToList();
        var waiting = (await inbox.ListAsync(state.Seat, cancellationToken))
            .Where(row => row.IsWaiting && !items.Exists(item => item.Address == row.Address))
            .Select(row => new OpenItem(row.Section, 1, row.Waiting, row.Action, row.Address));
        return state with { Open = [.. items, .. waiting], Unfinished = unfinished };
    }

    /// <returns>Null unless the user is an instructor of the class.</returns>
    public async Task<FinishState?> HandleAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        var seat = await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken);
        return seat is null ? null : await ReadAsync(user, seat, cancellationToken);
    }

    /// <summary>The same for the training report, which names no learner. All staff and education managers may read that.</summary>
    public async Task<FinishState?> ReadForReportAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        var seat = await access.FindForFollowUpAsync(user, classId, cancellationToken);
        return seat is null ? null : await ReadAsync(user, seat, cancellationToken);
    }

    private async Task<FinishState> ReadAsync(ClaimsPrincipal user, ClassSeat seat, CancellationToken cancellationToken)
    {
        var classId = seat.Class.Id;
        var read = await gradebook.ReadClassAsync(seat.Class, cancellationToken);
        var completions = await report.ReadAsync(seat, read, ClassCompletionQuery.Everybody, cancellationToken);
        var grades = await finalGrades.ReadAsync(seat, read, cancellationToken) with { IsScaleOptional = true };
        var rule = await judge.FindRuleAsync(classId, cancellationToken);
        var register = await database.Set<IssuedCertificate>().AsNoTracking()
            .Include(certificate => certificate.Completion)
            .Where(certificate => certificate.Completion!.ClassId == classId)
            .OrderBy(certificate => certificate.IssuedAt).ThenBy(certificate => certificate.Name)
            .ToListAsync(cancellationToken);
        var learners = ListOutcomes(grades, completions, register);
        var completing = learners.Where(learner => learner.Completes).Select(learner => learner.MemberId).Order();
        string seen = grades.GetVersion() + rule?.Rule + string.Join(',', completing);
        bool isConfigured = CertificateIssuer.IsConfigured(settings);
        bool hasImages = await database.Set<CertificateDesign>().AnyAsync(row => row.Logo != null || row.Seal != null, cancellationToken);
        bool mayNameIssuer = user.IsAdministrator() || !(isConfigured || hasImages);
        return new(grades, completions)
        {
            Learners = learners,
            Register = register,
            Issuer = seat.Class.Issuer ?? (isConfigured || !mayNameIssuer ? settings.Issuer : ""),
            Contact = CertificateIssuer.GetContact(settings, seat.Class),
            MayNameIssuer = mayNameIssuer,
            HasLastingAddress = CertificateAddress.IsLasting(settings),
            StoredRule = rule?.Rule,
            Version = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(seen)), 0, 16),
        };
    }

    private static List<LearnerOutcome> ListOutcomes(
        FinalGradeTable grades, ClassCompletionTable completions, List<IssuedCertificate> register)
    {
        var certificates = register.Where(certificate => certificate.RevokedAt is null || !certificate.MayBeReplaced)
            .ToLookup(certificate => (Guid?)certificate.CompletionId);

        // The completion report knows a letter only once it is finalised.
        string[] failingLetters = FinalGradeTable.ListFailingLetters(grades.Scale);
        var failing = grades.Rows.Where(row => row.Letter is { } letter && failingLetters.Contains(letter))
            .ToDictionary(row => row.Entry.Member.Id, row => row.Letter);
        return
        [
            .. from row in completions.Rows
               where !row.Entry.AwaitsApproval
               let facts = row.Facts with { FailingLetter = failing.GetValueOrDefault(row.Entry.Member.Id, row.Facts.FailingLetter) }
               select new LearnerOutcome(row with { Facts = facts }, certificates[row.Completion?.Id].FirstOrDefault()),
        ];
    }
}
