using KafkaQuiz.Web.Features.Grades.Appeals.Pages;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Grades.Appeals;

/// <summary>A learner's appeal against a provisional letter grade.</summary>
/// <param name="Member">Id of the learner.</param>
/// <param name="At">When it was submitted, in UTC.</param>
/// <param name="Why">The learner's reason.</param>
/// <param name="RepliedAt">UTC; null while it is open.</param>
/// <param name="Reply">The instructor's reply; null while it is open.</param>
public sealed record GradeAppeal(Guid Member, DateTimeOffset At, string Why, DateTimeOffset? RepliedAt, string? Reply)
{
    /// <summary>The appeals of some members, oldest first, each with the member's next reply.</summary>
    internal static List<GradeAppeal> FromHistory(IReadOnlyList<FinalGradeChange> history, IEnumerable<Guid> members)
    {
        var replies = history.Where(entry => entry.Action == FinalGradeAction.Reply).ToLookup(entry => entry.MemberId);
        var appeals =
            from appeal in history
            where appeal.Action == FinalGradeAction.Appeal
            join member in members on appeal.MemberId!.Value equals member
            orderby appeal.Revision
            let reply = replies[member].Where(entry => entry.Revision > appeal.Revision).MinBy(entry => entry.Revision)
            select new GradeAppeal(member, appeal.At, appeal.Why, reply?.At, reply?.Why);
        return [.. appeals];
    }

    internal static OpenItem ToOpenItem(Guid classId, IEnumerable<GradeAppeal> appeals)
    {
        int open = appeals.Count(appeal => appeal.Reply is null);
        string text = T($"답변하지 않은 성적 이의신청이 {open}건 있습니다.", $"{Plural(open, "grade appeal")} awaiting a reply.");
        return new("appeals", open, text, T("답변하기", "Reply"), AppealPages.Address(classId));
    }
}
