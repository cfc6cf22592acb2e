using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Classes;

/// <summary>What classes know about a user, for the export of the account page. Guests belong to none, so that there is nothing to hand over.</summary>
internal sealed class ClassesOfUser(KafkaQuizDbContext database, ContextReader reader, TimeProvider time) : IPersonalData
{
    public string Name => "classes";

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var members = database.Set<ClassMember>().AsNoTracking().Where(member => member.UserId == user);
        var classes = await (
            from member in members
            join classroom in database.Set<Classroom>() on member.ClassId equals classroom.Id
            orderby member.AddedAt
            select new { Member = member, Class = classroom }).ToListAsync(cancellationToken);
        var standings = await (
            from member in members
            join standing in database.Set<AssignmentStanding>().AsNoTracking() on member.Id equals standing.MemberId
            join assignment in database.Published().AsNoTracking() on standing.AssignmentId equals assignment.Id
            select new { Standing = standing, Assignment = assignment, member.Role }).ToListAsync(cancellationToken);
        // What the learner may not know yet on any page is in no file either.
        var now = time.GetUtcNow();
        var held = standings.Where(one => one.Role == ClassRole.Learner && one.Assignment.HoldsResults(now)).Select(one => one.Assignment.Id).ToHashSet();
        foreach (var one in standings.Where(one => one.Role == ClassRole.Learner && one.Assignment.IsPracticalExam()))
        {
            var endsAt = await reader.ReadAsync(
                state => PracticalExams.FindEndAsync(state, one.Assignment, one.Standing, one.Standing.MemberId), cancellationToken);
            if (now < endsAt) held.Add(one.Assignment.Id);
        }

        standings = [.. standings.Select(one => held.Contains(one.Assignment.Id) ? new { Standing = one.Standing.WithoutResults(), one.Assignment, one.Role } : one)];
        var changes = await members.Join(database.Set<GradeChange>().AsNoTracking(), member => member.Id, change => change.MemberId, (_, change) => change).ToListAsync(cancellationToken);
        var messages = await (
            from member in members
            join assignment in database.Published() on member.ClassId equals assignment.ClassId
            join message in database.Set<ClassMessage>() on assignment.Id equals message.AssignmentId
            where message.MemberId == null || message.MemberId == member.Id
            orderby message.At
            select new { Member = member.Id, message.At, message.Text }).ToListAsync(cancellationToken);
        var reminders = await members.Join(database.Set<DueReminder>().AsNoTracking(), member => member.Id, reminder => reminder.MemberId, (_, reminder) => reminder).ToListAsync(cancellationToken);
        var devices = await (
            from member in members
            join assigned in database.Set<AssignedAttempt>() on member.Id equals assigned.MemberId
            join device in database.Set<AttemptDevice>() on assigned.AttemptId equals device.AttemptId
            orderby device.FirstSeenAt
            select new { Member = member.Id, device.AttemptId, device.FirstSeenAt, device.Browser }).ToListAsync(cancellationToken);
        return classes.Select(one => new
        {
            Class = one.Class.Name,
            one.Class.Term,
            Role = MemberTexts.Key(one.Member.Role),
            one.Member.Name,
            one.Member.StudentNumber,
            one.Member.Department,
            one.Member.Email,
            Group = one.Member.GroupName,
            one.Member.Team,
            one.Member.CertificateName,
            one.Member.RequestedCertificateName,
            one.Member.RecordYears,
            one.Member.LeaveRequestedAt,
            TimeFactor = MemberTexts.TimeFactor(one.Member.MoreTime),
            one.Member.AddedAt,
            one.Member.ListedAt,
            one.Member.CompleteBy,
            one.Member.CompleteByChangedAt,
            one.Member.RemovedAt,
            AnnouncementsSeenUntil = one.Member.NewsReadAt,
            Reminders = reminders.Where(reminder => reminder.MemberId == one.Member.Id).OrderBy(reminder => reminder.SentAt).Select(reminder => new { reminder.SentAt, reminder.DueAt }),
            ExamDevices = devices.Where(device => device.Member == one.Member.Id)
                .Select(device => new { Attempt = device.AttemptId, device.FirstSeenAt, device.Browser }),
            Messages = messages.Where(message => message.Member == one.Member.Id).Select(message => new { message.At, message.Text }),
            Results = standings.Where(result => result.Standing.MemberId == one.Member.Id).Select(result => new
            {
                Assignment = AssignmentTexts.Key(result.Assignment.Kind),
                result.Assignment.Scope,
                result.Assignment.Title,
                Earned = AssignmentTexts.Exact(result.Standing.Earned),
                Given = AssignmentTexts.Exact(result.Standing.Given),
                result.Standing.Excused,
                result.Standing.Comment,
                result.Standing.HandedInAt,
                result.Standing.DueAt,
                result.Standing.MoreMinutes,
                GrantedTime = result.Standing.GetGrants(),
                result.Standing.SittingOpensAt,
                Absent = result.Standing is { IsAbsent: true, Given: 0 },
                AdmittedFromAnyNetwork = result.Standing.IsAdmitted,
                OfferedAttempt = result.Standing.OfferedAttemptId,
                result.Standing.OfferedAt,
                AcceptedEvaluation = result.Standing.AcceptedEvaluationId,
                VerifiedBy = result.Standing.VerifiedBy is { } evidence ? AssignmentTexts.Key(evidence) : null,
                Decisions = changes.Where(change => change.MemberId == one.Member.Id && change.AssignmentId == result.Assignment.Id && !held.Contains(change.AssignmentId)).OrderBy(change => change.At)
                    .Select(change => new { change.At, change.Why, Given = AssignmentTexts.Exact(change.Given), change.Excused, change.Comment, change.DueAt, change.MoreMinutes }),
            }),
        }).ToList();
    }
}
