using System.Security.Claims;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Announcements;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Completion.Plans;
using KafkaQuiz.Web.Features.Completion.Validity;
using KafkaQuiz.Web.Features.Grades.Totals.Pages;

namespace KafkaQuiz.Web.Features.Home;

/// <summary>What the page of a class says to one member, besides their work and their completion.</summary>
/// <param name="AsksForAddress">Whether mails would come, had they confirmed their address.</param>
/// <param name="FinalTotalDecides">Whether completion is judged by the final total; read only where one total is shown.</param>
/// <param name="Renewal">Null until their completion can be renewed.</param>
/// <param name="RosterName">The name that the form of their certificate offers.</param>
public sealed record OwnDetails(bool AsksForAddress, bool FinalTotalDecides, OwnRenewal? Renewal, string? RosterName);

internal sealed class ReadOwnDetails(
    OwnClassMail mail, JudgeClass judge, RenewCompletions renewals, CertificateNames names, KafkaQuizDbContext database, TimeProvider time)
{
    public async Task<OwnDetails> HandleAsync(
        ClaimsPrincipal user, ClassView view, OwnCompletion? own, OwnPlan? plan, CancellationToken cancellationToken)
    {
        var classId = view.Seat.Class.Id;
        bool showsTotals = plan is ({ List.Count: > 0 } or { Plan.Items.Count: > 0 }) and { Plan.Facts.CountsOnlyRequirements: false };
        bool showsOneTotal = showsTotals && view.Total is not null && view.Total != view.FinalTotal && OwnTotals.AreFolded(view);
        var details = new OwnDetails(
            await mail.AsksForAddressAsync(view.Seat, cancellationToken),
            showsOneTotal && await judge.ReadRuleAsync(classId, cancellationToken) is { LeastTotal: not null },
            Renewal: null,
            RosterName: null);
        if (view.Seat.IsStaff || own?.Completion is not { RevokedAt: null } completion) return details;

        details = details with { RosterName = await names.SuggestForFormAsync(user, classId, own.Certificate, cancellationToken) };
        if (!(completion.RenewableFrom <= time.GetUtcNow())) return details;

        var requirements = await renewals.ListAsync(completion, cancellationToken);
        var exams = await database.FindListedExamsAsync(classId, requirements.Select(requirement => requirement.Of), cancellationToken);
        return details with { Renewal = new(requirements, exams) };
    }
}
