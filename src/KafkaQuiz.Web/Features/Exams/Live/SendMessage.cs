using System.Security.Claims;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Exams.Sittings;

namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>A short message to learners who are currently working.</summary>
/// <param name="Members">Member ids; null for all members.</param>
/// <param name="Text">Up to 500 characters.</param>
public sealed record MessageForm(IReadOnlyList<Guid>? Members, string? Text);

/// <summary>What was sent at once, and how many have read it.</summary>
/// <param name="Text">As it was typed.</param>
/// <param name="At">When.</param>
/// <param name="Members">Ids of those for whom it is; empty for everybody.</param>
/// <param name="Readers">How many have read it.</param>
public sealed record SentMessage(string Text, DateTimeOffset At, IReadOnlyList<Guid> Members, int Readers);

/// <summary>Writes to one learner, some or all who do an assignment. Their pages show it within seconds.</summary>
internal sealed class SendMessage(ClassAccess access, KafkaQuizDbContext database, TimeProvider time)
{
    /// <summary>Messages that are listed.</summary>
    private const int MostListed = 10;

    /// <returns>For how many members it is.</returns>
    public async Task<ClassAnswer<int>> HandleAsync(ClaimsPrincipal user, Guid classId, Guid assignmentId, MessageForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is null) return new Missing();
        var chosen = form.Members?.Distinct().ToList();
        chosen ??= await CurrentSitting.FindLearnersAsync(database, classId, assignmentId, time.GetUtcNow(), cancellationToken);
        var text = Remark.Read(form.Text);
        return await database.InOneTransactionAsync<ClassAnswer<int>>(
            async () =>
            {
                if (!await database.Published().AnyAsync(one => one.Id == assignmentId && one.ClassId == classId, cancellationToken)) return new Missing();
                var members = database.EnrolledMembers().Where(member => member.ClassId == classId && member.ErasedAt == null);
                int found = chosen is null
                    ? await members.CountAsync(member => member.Role == ClassRole.Learner, cancellationToken)
                    : await members.CountAsync(member => EF.Parameter(chosen).Contains(member.Id), cancellationToken);
                if (Check(text, found, chosen?.Count) is { Count: > 0 } errors) return errors;
                var now = time.GetUtcNow();
                IEnumerable<Guid?> to = chosen is null ? [null] : chosen.Select(member => (Guid?)member);
                var messages = to.Select(member => new ClassMessage
                {
                    Id = Guid.CreateVersion7(now),
                    AssignmentId = assignmentId,
                    MemberId = member,
                    Text = text,
                    By = user.UserId(),
                    At = now,
                });
                await ClassRows.Messages.QueueNewAsync(new ContextStatements(database), [.. messages]);
                return found;
            },
            cancellationToken);
    }

    /// <summary>What was sent last for an assignment that the caller has access to, the newest first.</summary>
    public async Task<IReadOnlyList<SentMessage>> SentAsync(Guid assignment, CancellationToken cancellationToken)
    {
        var all = database.Set<ClassMessage>().AsNoTracking().Where(message => message.AssignmentId == assignment);
        var moments = await all.Select(message => message.At).Distinct().OrderByDescending(at => at).Take(MostListed).ToListAsync(cancellationToken);
        if (moments.Count == 0) return [];
        var since = moments[^1];
        var messages = await all.Where(message => message.At >= since)
            .Select(message => new { Message = message, Readers = database.Set<ClassMessageRead>().Count(read => read.MessageId == message.Id) }).ToListAsync(cancellationToken);
        // One that was sent to several is a row for each of them.
        return [.. (from one in messages
                    group one by (one.Message.Text, one.Message.At) into same
                    orderby same.Key.At descending
                    select new SentMessage(same.Key.Text, same.Key.At, [.. same.Select(one => one.Message.MemberId).OfType<Guid>()], same.Sum(one => one.Readers))).Take(MostListed)];
    }

    private static FormErrors Check(string text, int found, int? chosen)
    {
        var errors = new FormErrors();
        if (chosen == 0) errors["members"] = T("메시지를 받을 학습자를 선택해 주세요.", "Select the recipients of the message.");
        else if (chosen is { } asked && found < asked) errors["members"] = T("선택한 학습자 중 이 수업에 없는 사람이 있습니다.", "One of the selected people is not in this class.");
        if (text.Length == 0) errors["text"] = T("보낼 메시지를 입력해 주세요.", "Write a message.");
        else if (Remark.Fault(text, ClassMessage.TextMaxLength) is { } fault) errors["text"] = fault;
        return errors;
    }
}
