using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Classes.Enrolment.Pages;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Completion.Blocked;
using KafkaQuiz.Web.Features.Completion.Deadlines.Pages;
using KafkaQuiz.Web.Features.Completion.Pages;
using KafkaQuiz.Web.Features.Teaching.Learners;

namespace KafkaQuiz.Web.Features.Completion.OfClasses.Pages;

/// <summary>Completion on the pages of a class: the report for its staff, the certificate for its learners.</summary>
internal static class ClassCompletionPages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        ClassCompletionSheet.Map(classes);
        classes.MapPost("{id:guid}/completion/{member:guid}/revoke", RevokeAsync);
        classes.MapPost("{id:guid}/completion/{member:guid}/restore", RestoreAsync);
        classes.MapPost("{id:guid}/certificate", IssueAsync);
        classes.MapGet("{id:guid}/certificate", ShowCertificateAsync);
        ClassCertificateFiles.Map(classes);
        CompletionSettingPages.Map(classes);
        DeadlinePages.Map(classes);
        MemberDeadlinePages.Map(classes);
        BlockedLearnerPages.Map(classes);
    }

    public static string Address(Guid classId) => ClassPages.Address(classId) + "/completion";

    private static async Task<IResult> RevokeAsync(
        HttpContext http, Guid id, Guid member, IFormCollection form, RevokeClassCompletion revoke, LearnerPages pages, CancellationToken cancellationToken) =>
        await revoke.HandleAsync(http.User, id, member, form["reason"], cancellationToken) switch
        {
            Data.Classes.ClassMember => new SeeOther(LearnersLink.OfMember(id, member) + "#completion"),
            FormErrors errors => await pages.ShowAsync(http, id, member, new(LearnerSection.Completion, form, errors)),
            Missing => TypedResults.NotFound(),
        };

    private static async Task<IResult> RestoreAsync(HttpContext http, Guid id, Guid member, RevokeClassCompletion revoke, CancellationToken cancellationToken) =>
        await revoke.RestoreAsync(http.User, id, member, cancellationToken) is not Data.Classes.ClassMember ? TypedResults.NotFound() : new SeeOther(LearnersLink.OfMember(id, member) + "#completion");

    /// <summary>The certificate stands on the page of the class. Whoever cannot open that any more has it here.</summary>
    private static async Task<IResult> ShowCertificateAsync(
        HttpContext http, Guid id, OwnClassCompletion own, CertificateNames names, CancellationToken cancellationToken) =>
        await own.FindKeptAsync(http.User, id, cancellationToken) is (var completion, var certificate)
            ? await ShowKeptAsync(http, names, completion, certificate, null, [])
            : TypedResults.LocalRedirect(ClassPages.Address(id) + "#certificate");

    private static async Task<IResult> IssueAsync(
        HttpContext http, Guid id, IFormCollection form, OwnClassCompletion own, CertificateNames names,
        CancellationToken cancellationToken)
    {
        if (await own.IssueAsync(http.User, id, form["name"], cancellationToken) is not { } errors) return TypedResults.NotFound();
        if (await own.FindKeptAsync(http.User, id, cancellationToken) is (var completion, var certificate))
        {
            return errors.Count == 0
                ? new SeeOther(CertificatePath(id))
                : await ShowKeptAsync(http, names, completion, certificate, form["name"].ToString(), errors);
        }

        if (errors.Count == 0) return new SeeOther(ClassPages.Address(id) + "#certificate");
        var found = (await own.HandleAsync(http.User, id, cancellationToken))!;
        return NamePage.Render(new()
        {
            Own = found.Certificate,
            RosterName = await names.SuggestForFormAsync(http.User, id, found.Certificate, cancellationToken),
            Errors = errors,
            Typed = form["name"].ToString(),
            Address = CertificatePath(id),
            Back = (found.Class.Name, ClassPages.Address(id)),
        }).WithStatus(errors);
    }

    private static async Task<IResult> ShowKeptAsync(
        HttpContext http, CertificateNames names, CompletedCourse completion, IssuedCertificate? certificate, string? typed,
        FormErrors errors) =>
        NamePage.Render(new()
        {
            Own = certificate,
            RosterName = await names.SuggestForFormAsync(http.User, completion.ClassId, certificate, http.RequestAborted),
            Errors = errors,
            Typed = typed,
            Address = CertificatePath(completion.ClassId!.Value),
            Of = $"{completion.ClassName} {completion.Term}".Trim(),
        }).WithStatus(errors);

    private static string CertificatePath(Guid id) => ClassPages.Address(id) + "/certificate";
}
