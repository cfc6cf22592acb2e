using System.Security.Claims;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Completion.Recording;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Teaching.HelpRequests;
using KafkaQuiz.Web.Features.Teaching.Lessons;

namespace KafkaQuiz.Web.Features.Completion.Finishing;

/// <summary>
/// Closes the work, finalises the grades, records the completions without further waiting, and issues the certificates. All input is
/// checked first, and stored with the finalisation. Every later step is a short transaction that skips what is done, so after a crash
/// the page knows what is left, and the same request does the rest.
/// </summary>
internal sealed class FinishClass(
    ReadFinishState reader,
    CloseClassWork close,
    DecideFinalGrades decide,
    RecordDueCompletions worker,
    RecordClassCompletions record,
    LessonWriter lessons,
    IssueClassCertificates issue,
    KafkaQuizDbContext database,
    Settings settings,
    IHostApplicationLifetime lifetime,
    TimeProvider time)
{
    public async Task<ClassAnswer<Classroom>> HandleAsync(
        ClaimsPrincipal user, Guid classId, FinishForm form, CancellationToken cancellationToken)
    {
        if (await reader.HandleAsync(user, classId, cancellationToken) is not { } state) return new Missing();
        if (form.Version is not null && form.Version != state.Version)
        {
            return new FormErrors("", T(
                "화면을 연 뒤에 성적이나 수료 대상이 바뀌었습니다. 다시 확인해 주세요.",
                "The grades or the learners who complete have changed since you loaded them. Review them again."));
        }

        var errors = new FormErrors();
        var order = form.GradesOnly == true ? null : CertificateOrder.Parse(form, state, time.GetUtcNow(), errors);
        if (errors.Count > 0) return errors;

        // A browser that gives up, or a proxy's timeout, must not leave the class half finished.
        return await CarryOutAsync(user, state, form, order, lifetime.ApplicationStopping);
    }

    private async Task<ClassAnswer<Classroom>> CarryOutAsync(
        ClaimsPrincipal user, FinishState state, FinishForm form, CertificateOrder? order, CancellationToken cancellationToken)
    {
        var classId = state.Class.Id;
        if (form.CloseWork == true && await CloseAsync(user, state, form, cancellationToken) is var closed && !closed.IsDone) return closed;

        var stored = await database.AllOrNothingAsync(StoreAsync, cancellationToken);
        if (!stored.IsDone) return stored;

        var classroom = await database.ReadClassroomAsync(classId, cancellationToken);
        await worker.CatchUpAsync(classId, cancellationToken);
        if (order is null) return classroom;

        await EndLessonAsync(classId, cancellationToken);
        await record.AdmitExcusedAsync(classroom, order.Excused, cancellationToken);
        if (await reader.HandleAsync(user, classId, cancellationToken) is not { } finished) return new Missing();
        await issue.HandleAsync(user, finished, order, form.Replace == true, cancellationToken);
        return classroom;

        async Task<ClassAnswer<Classroom>> StoreAsync()
        {
            await database.MarkClassDueAsync(classId);
            if (order is null || !state.Class.GradesLocked)
            {
                var finalised = await decide.FinaliseAsync(
                    user,
                    classId,
                    form.BlanksAsZero == true,
                    form.EndAppeals == true,
                    state.Grades.GetVersion(),
                    isScaleOptional: true,
                    cancellationToken);
                if (order is null || !finalised.IsDone) return finalised;
            }

            await StoreOrderAsync(state, order, cancellationToken);
            await MarkFinishedAsync(state, cancellationToken);
            return state.Class;
        }
    }

    /// <summary>Closing must not bring out results that the instructor has not seen, because completions are permanent.</summary>
    private async Task<ClassAnswer<Classroom>> CloseAsync(
        ClaimsPrincipal user, FinishState state, FinishForm form, CancellationToken cancellationToken)
    {
        if (state.Class.GradesLocked) return state.Class;

        var current = state with { Unfinished = await close.ListAsync(state.Grades.Gradebook, cancellationToken) };
        if (!current.MustCloseFirst) return await close.HandleAsync(user, state.Class.Id, form.EndEarly == true, cancellationToken);
        return new FormErrors("", T(
            "응시 중이거나 결과를 공개하지 않은 과제가 있습니다. 먼저 마감하고 결과를 공개한 뒤 수료 대상을 확인하세요.",
            "Some work is in progress or has unreleased results. Close and release it first, then check who completes."));
    }

    private async Task StoreOrderAsync(FinishState state, CertificateOrder order, CancellationToken cancellationToken)
    {
        var (classId, imprint) = (state.Class.Id, order.Imprint);

        // What equals the site's setting is not stored, so that the class and its copies go on following that setting.
        bool isSiteIssuer = imprint.Issuer == settings.Issuer && (CertificateIssuer.IsConfigured(settings) || !state.MayNameIssuer);
        string? issuer = isSiteIssuer || imprint.Issuer.Length == 0 ? null : imprint.Issuer;
        bool isSiteContact = issuer is null && order.Contact == settings.PrivacyContact;
        string? contact = isSiteContact || order.Contact.Length == 0 ? null : order.Contact;
        await database.Set<Classroom>().Where(row => row.Id == classId).ExecuteUpdateAsync(
            set => set
                .SetProperty(row => row.Name, imprint.Name)
                .SetProperty(row => row.Term, imprint.Term)
                .SetProperty(row => row.PeriodStart, imprint.Start)
                .SetProperty(row => row.PeriodEnd, imprint.End)
                .SetProperty(row => row.TrainingMinutes, imprint.Minutes)
                .SetProperty(row => row.Issuer, issuer)
                .SetProperty(row => row.IssuerContact, contact),
            cancellationToken);

        // A corrected name is an approved one from now on, so it need not be typed again after an interruption.
        foreach (var learner in state.Learners)
        {
            if (!order.Names.TryGetValue(learner.MemberId, out string? name) || name == learner.Name) continue;
            await database.Set<ClassMember>().Where(member => member.Id == learner.MemberId)
                .ExecuteUpdateAsync(set => set.SetProperty(member => member.CertificateName, name), cancellationToken);
        }
    }

    private async Task EndLessonAsync(Guid classId, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (await database.Set<Lesson>().AnyAsync(lesson => lesson.ClassId == classId && lesson.OpenUntil > now, cancellationToken))
            await lessons.ChangeAsync(classId, edit => edit.End(), cancellationToken);
    }

    private async Task MarkFinishedAsync(FinishState state, CancellationToken cancellationToken)
    {
        var (classId, now) = (state.Class.Id, time.GetUtcNow());
        await database.Set<Classroom>().Where(row => row.Id == classId && row.FinalisedAt != null && row.FinishedAt == null)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.FinishedAt, now), cancellationToken);
        await database.Set<StoredClassRule>()
            .Where(rule => rule.ClassId == classId && rule.Rule == state.StoredRule && rule.AppliedAt == null)
            .ExecuteUpdateAsync(set => set.SetProperty(rule => rule.AppliedAt, now), cancellationToken);

        var assignments = database.Set<Assignment>().Where(assignment => assignment.ClassId == classId).Select(assignment => assignment.Id);
        var requests = database.Set<HelpRequest>().Where(request => assignments.Contains(request.AssignmentId));
        await HelpThreads.CloseAsync(requests, now, cancellationToken);
    }
}
