using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>Finds the accounts that left a class because the staff merged them into another.</summary>
internal sealed class MergedAccounts(KafkaQuizDbContext database)
{
    public async Task<bool> WasMergedAwayAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (!user.HasAccount()) return false;
        var userId = user.UserId();
        var ownEntries = database.Set<ClassMember>().Where(member => member.ClassId == classId && member.UserId == userId);
        return await database.Set<RosterChange>()
            .Where(change => change.ClassId == classId && change.Kind == RosterChangeKind.Merge && change.UndoneAt == null)
            .AnyAsync(change => ownEntries.Any(member => member.Id == change.OtherId), cancellationToken);
    }
}
