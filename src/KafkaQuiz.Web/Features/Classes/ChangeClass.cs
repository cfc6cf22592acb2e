using System.Security.Claims;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Grades.Totals;

namespace KafkaQuiz.Web.Features.Classes;

/// <summary>What an instructor changes about a class as a whole.</summary>
internal sealed class ChangeClass(
    ClassAccess access, RecountAfterUnlock recount, LongWriteGuard longWrites, KafkaQuizDbContext database, TimeProvider time)
{
    /// <summary>Its name, term and time zone, and how totals are made. Assignments keep the moments that they have.</summary>
    public async Task<ClassAnswer<Classroom>> HandleAsync(ClaimsPrincipal user, Guid id, ClassForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, id, ClassAct.Manage, cancellationToken) is not { Class: var classroom }) return new Missing();
        // A field that a program leaves out stays as it is.
        var whole = form with { Name = form.Name ?? classroom.Name, Term = form.Term ?? classroom.Term, TimeZone = form.TimeZone ?? classroom.TimeZone };
        if (form.DropLowest is { } drop && drop != classroom.DropLowest && GradeLock.Check(classroom) is { } locked) return locked;
        bool changesTotals = form.DropLowest is not null && form.DropLowest != classroom.DropLowest;
        string oldZone = classroom.TimeZone;
        if (whole.Fill(classroom) is { Count: > 0 } errors) return errors;
        if (form.AsksAboutZone && await ZoneChange.DescribeAsync(database, classroom, oldZone, cancellationToken) is { } effect)
            return new FormErrors(ZoneChange.Field, effect);
        await Row(id).ExecuteUpdateAsync(
            set => set.SetProperty(one => one.Name, classroom.Name).SetProperty(one => one.Term, classroom.Term).SetProperty(one => one.TimeZone, classroom.TimeZone)
                .SetProperty(one => one.DropLowest, classroom.DropLowest).SetProperty(one => one.RemindsOfDue, classroom.RemindsOfDue)
                .SetProperty(row => row.IsCompany, classroom.IsCompany),
            cancellationToken);
        if (changesTotals) await database.MarkClassDueAsync(id);
        if (form.RecordYears is not null)
        {
            await Row(id).ExecuteUpdateAsync(
                set => set.SetProperty(row => row.KeepsRecords, classroom.KeepsRecords).SetProperty(row => row.RecordYears, classroom.RecordYears),
                cancellationToken);
        }

        return classroom;
    }

    /// <summary>Archives the class, or takes it up again.</summary>
    public async Task<ClassAnswer<Classroom>> ArchiveAsync(ClaimsPrincipal user, Guid id, bool archived, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, id, ClassAct.Manage, cancellationToken) is not { Class: var classroom }) return new Missing();
        if (archived == classroom.ArchivedAt is not null) return classroom;
        classroom.ArchivedAt = archived ? time.GetUtcNow() : null;
        return await database.InOneTransactionAsync<ClassAnswer<Classroom>>(
            async () =>
            {
                if (!archived && await longWrites.CheckAsync(classroom, cancellationToken) is { } duringExam) return duringExam;
                await Row(id).ExecuteUpdateAsync(set => set.SetProperty(one => one.ArchivedAt, classroom.ArchivedAt), cancellationToken);
                await database.MarkClassDueAsync(id);
                await recount.HandleAsync(await database.ReadClassroomAsync(id, cancellationToken), user.UserId(), cancellationToken);
                return classroom;
            },
            cancellationToken);
    }

    /// <summary>Gives the class a new join code, with which the old one ends; or none, which closes joining.</summary>
    public async Task<ClassAnswer<Classroom>> ChangeCodeAsync(ClaimsPrincipal user, Guid id, bool open, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, id, ClassAct.Manage, cancellationToken) is not { Class: var classroom }) return new Missing();
        classroom.JoinCode = open ? JoinCodes.Create() : null;
        await Row(id).ExecuteUpdateAsync(set => set.SetProperty(one => one.JoinCode, classroom.JoinCode), cancellationToken);
        return classroom;
    }

    /// <summary>Each change writes its own columns: of two at the same moment both hold.</summary>
    private IQueryable<Classroom> Row(Guid id) => database.Set<Classroom>().Where(one => one.Id == id);
}
