using System.Security.Claims;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Course.OwnNotes;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>Says what completes a class, or that it has no completion. Who completed it before keeps that.</summary>
internal sealed class SetClassRule(
    ClassAccess access, SetEarlierWork earlierWork, LongWriteGuard longWrites, KafkaQuizDbContext database, CurrentCourse course,
    SetRequiredExams exams, NoteCatalog notes, TimeProvider time)
{
    /// <summary>Sets the rule, and leaves it as it is whether earlier work counts.</summary>
    public Task<ClassAnswer<Classroom>> HandleAsync(
        ClaimsPrincipal user, Guid classId, ClassRuleForm? form, CancellationToken cancellationToken) =>
        HandleAsync(user, classId, form, new RuleOptions(), cancellationToken);

    /// <param name="user">Who does it.</param>
    /// <param name="classId">The class.</param>
    /// <param name="form">Null: the class is completed with the course.</param>
    /// <param name="options">The options to change with it.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public Task<ClassAnswer<Classroom>> HandleAsync(
        ClaimsPrincipal user, Guid classId, ClassRuleForm? form, RuleOptions options, CancellationToken cancellationToken) =>
        SaveAsync(user, classId, form, keepsRule: false, options, cancellationToken);

    /// <summary>Changes only options, whichever rule the class has.</summary>
    public Task<ClassAnswer<Classroom>> SetOptionsAsync(
        ClaimsPrincipal user, Guid classId, RuleOptions options, CancellationToken cancellationToken) =>
        SaveAsync(user, classId, form: null, keepsRule: true, options, cancellationToken);

    private async Task<ClassAnswer<Classroom>> SaveAsync(
        ClaimsPrincipal user, Guid classId, ClassRuleForm? form, bool keepsRule, RuleOptions options, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { Class: var classroom }) return new Missing();
        bool changesEarlierWork = options.NeedsNewWork == !classroom.NeedsNewWork;
        if (changesEarlierWork && GradeLock.Check(classroom) is { } locked) return locked;
        var (now, by) = (time.GetUtcNow(), user.UserId());
        return await database.InOneTransactionAsync<ClassAnswer<Classroom>>(
            async () =>
            {
                if (changesEarlierWork && await longWrites.CheckAsync(classroom, cancellationToken) is { } duringExam) return duringExam;
                if (await exams.CheckAsync(classId, options, cancellationToken) is { } unknownExam) return unknownExam;
                var answer = keepsRule ? classroom : await StoreAsync(classroom, form, by, now, cancellationToken);
                if (!answer.IsDone) return answer;
                if (changesEarlierWork) await earlierWork.HandleAsync(classId, !classroom.NeedsNewWork, by, now, cancellationToken);
                bool changesQuizzes = options.NeedsAssignedQuizzes == !classroom.NeedsAssignedQuizzes;
                if (changesQuizzes)
                {
                    await database.Set<Classroom>().Where(row => row.Id == classId).ExecuteUpdateAsync(
                        set => set.SetProperty(row => row.NeedsAssignedQuizzes, !classroom.NeedsAssignedQuizzes), cancellationToken);
                }

                bool changesExams = await exams.HandleAsync(classroom, options, cancellationToken);
                if (changesEarlierWork || changesQuizzes || changesExams) await RestartWaitAsync(classId, by, now, cancellationToken);
                await database.MarkClassDueAsync(classId);
                return answer;
            },
            cancellationToken);
    }

    private static string WriteSorted(ClassRule rule) => CompletionJson.Write(rule with
    {
        Chapters = [.. rule.Chapters.OrderBy(chapter => chapter.Of, StringComparer.Ordinal)],
        Labs = [.. rule.Labs.Order(StringComparer.Ordinal)],
        Notes = [.. rule.Notes.Order(StringComparer.Ordinal)],
        Assignments = [.. rule.Assignments.OrderBy(assignment => assignment.Of, StringComparer.Ordinal)],
    });

    /// <summary>A completion is permanent, so a changed option waits for an hour like any other change of the rule.</summary>
    private async Task RestartWaitAsync(Guid classId, Guid by, DateTimeOffset now, CancellationToken cancellationToken)
    {
        await database.InsertIfAbsentAsync(new StoredClassRule { ClassId = classId, Rule = StoredClassRule.None }, cancellationToken);
        await database.Set<StoredClassRule>().Where(rule => rule.ClassId == classId).ExecuteUpdateAsync(
            set => set.SetProperty(rule => rule.ChangedAt, now).SetProperty(rule => rule.ChangedBy, by)
                .SetProperty(rule => rule.AppliedAt, (DateTimeOffset?)null),
            cancellationToken);
    }

    /// <summary>Requiring a note shows it to the class, so it must be the course's, the user's, or in the class's list already.</summary>
    private async Task<string?> FindUnknownNoteAsync(ClassRule rule, Guid classId, Guid by, CancellationToken cancellationToken)
    {
        var others = rule.Notes.Where(note => course.Content.Note(note) is null).ToList();
        if (others.Count == 0) return null;
        var listed = await database.ReadNotesAsync(database.Set<Classroom>().Where(row => row.Id == classId), cancellationToken);
        var addable = await notes.ListAddableAsync(by, cancellationToken);
        return others.Except(listed.SelectMany(ofClass => ofClass.Ids)).Except(addable.Select(note => note.Id)).FirstOrDefault();
    }

    private async Task<ClassAnswer<Classroom>> StoreAsync(
        Classroom classroom, ClassRuleForm? form, Guid by, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var classId = classroom.Id;
        var rules = database.Set<StoredClassRule>().Where(rule => rule.ClassId == classId);
        if (form is null)
        {
            // The row stays: that whoever has completed the course completes the class waits for an hour, too.
            await rules.Where(rule => rule.Rule != StoredClassRule.None).ExecuteUpdateAsync(
                set => set.SetProperty(one => one.Rule, StoredClassRule.None).SetProperty(one => one.ChangedAt, now).SetProperty(one => one.ChangedBy, by)
                    .SetProperty(one => one.AppliedAt, (DateTimeOffset?)null),
                cancellationToken);
            return classroom;
        }

        var assignments = await database.Set<Assignment>().AsNoTracking().Where(assignment => assignment.ClassId == classId).ToListAsync(cancellationToken);
        var errors = new FormErrors();
        var zone = ReaderZone.Find(classroom.TimeZone)!;
        var rule = form.Read(course.Content, assignments, zone, errors);
        if (await FindUnknownNoteAsync(rule, classId, by, cancellationToken) is { } unknown)
            errors["notes"] = T($"없는 노트입니다: {unknown}", $"No such note: {unknown}");
        if (errors.Count > 0) return errors;
        string? stored = await rules.Select(found => found.Rule).SingleOrDefaultAsync(cancellationToken);
        if (stored is not null && CompletionJson.Read<ClassRule?>(stored) is { } before)
        {
            // Saving the same rule must not suspend it for another hour. A form sends it back in its own order, and without seconds.
            bool keepsDay = !rule.NoCompletion && form.JudgedFrom == ClassTime.Write(before.JudgedFrom, zone);
            if (keepsDay) rule = rule with { JudgedFrom = before.JudgedFrom };
            if (WriteSorted(rule) == WriteSorted(before)) return classroom;
        }

        var row = new StoredClassRule { ClassId = classId, Rule = CompletionJson.Write(rule), ChangedAt = now, ChangedBy = by };
        if (!await database.InsertIfAbsentAsync(row, cancellationToken))
        {
            await rules.ExecuteUpdateAsync(
                set => set.SetProperty(one => one.Rule, row.Rule).SetProperty(one => one.ChangedAt, now).SetProperty(one => one.ChangedBy, by)
                    .SetProperty(one => one.AppliedAt, (DateTimeOffset?)null),
                cancellationToken);
        }

        return classroom;
    }
}
