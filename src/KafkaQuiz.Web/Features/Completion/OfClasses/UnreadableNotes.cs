using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Course.OwnNotes;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>Tells the staff of required notes that their learners cannot open, and so cannot mark as read.</summary>
internal sealed class UnreadableNotes(JudgeClass judge, NoteCatalog notes) : IOpenItemSource
{
    public async Task<IReadOnlyList<OpenItem>> ListAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        if (seat.Class is not { GradesLocked: false, ArchivedAt: null, Id: var classId }) return [];
        var rule = await judge.ReadRuleAsync(classId, cancellationToken);
        var required = (rule?.Notes ?? []).Where(OwnQuestion.IsOwn).ToList();
        if (required.Count == 0) return [];

        var revoked = await notes.ListRevokedBanksAsync(classId, cancellationToken);
        var published = await notes.DescribeAsync(required, cancellationToken);
        int count = required.Count - published.Count(note => !revoked.Contains(note.BankKey));
        string text = T(
            $"학습자가 열 수 없는 필수 노트가 {count}개 있습니다. 문제 은행의 소유자에게 사용 권한을 요청하거나 목록에서 빼세요.",
            $"Learners cannot open {Plural(count, "required note")}. Ask the bank's owner for access, or change the list.");
        string address = ClassPages.Address(classId) + "/schedule";
        return [new("unreadable-notes", count, text, T("확인하기", "Review"), address) { NeedsInstructor = true }];
    }
}
