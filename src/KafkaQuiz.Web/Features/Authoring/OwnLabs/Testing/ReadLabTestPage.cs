using KafkaQuiz.Data.Labs;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;

/// <summary>The page with a lab's test.</summary>
internal sealed class ReadLabTestPage(ReadOwnRun ownRun, ReadLabUse use, TimeProvider time)
{
    public async Task<IResult> HandleAsync(Guid user, InstructorLab lab, CancellationToken cancellationToken) =>
        LabTestPage.Render(new()
        {
            Lab = lab,
            Use = await FindUseAsync(user, lab, cancellationToken),
            HasOwnRun = await ownRun.HandleAsync(user, lab, cancellationToken),
        });

    /// <summary>The page with why one of its forms was refused, or else the way back.</summary>
    public async Task<IResult> RespondAsync(
        Guid user, InstructorLab lab, IFormCollection form, LabRefusal? refusal, CancellationToken cancellationToken)
    {
        string back = form["back"].ToString();
        if (refusal is null) return new SeeOther(LocalUrl.IsLocal(back) ? back : TestLab.Address(lab.Id));

        string unsavedHint = $"{form["hint"]}\n{form["hintEn"]}".Trim();
        return LabTestPage.Render(new()
        {
            Lab = lab,
            Use = await FindUseAsync(user, lab, cancellationToken),
            Reasons = refusal.Reasons,
            UnsavedHint = unsavedHint,
        }, refusal.IsConflict ? StatusCodes.Status409Conflict : StatusCodes.Status422UnprocessableEntity);
    }

    /// <summary>Not while a test runs: the page then reloads every second.</summary>
    private async Task<LabUse?> FindUseAsync(Guid user, InstructorLab lab, CancellationToken cancellationToken) =>
        lab.HasDraft || StoredTest.Find(lab)?.IsRunning(time.GetUtcNow()) == true
            ? null
            : await use.HandleAsync(user, lab, cancellationToken);
}
