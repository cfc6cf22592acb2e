using KafkaQuiz.Content.Labs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs;

/// <summary>The editor of a lab, with a preview of the text in it.</summary>
internal sealed class ReadLabEditorPage(ReadLabUse use, LabSessions sessions, CurrentCourse course)
{
    /// <summary>One of the seeds with which every lab is validated.</summary>
    public const ulong SampleSeed = 1;

    public async Task<IResult> HandleAsync(Guid user, LabEditorState state, CancellationToken cancellationToken)
    {
        var definition = OwnLab.Read(state.Yaml, state.Stored.Id, course.Content).Lab;
        ulong? ownSeed = definition is null ? null : await FindOwnSeedAsync(user, definition, cancellationToken);
        int refusedStatus = state.HasConflict ? StatusCodes.Status409Conflict : StatusCodes.Status422UnprocessableEntity;
        return LabEditorPage.Render(new()
        {
            State = state,
            Use = await use.HandleAsync(user, state.Stored, cancellationToken),
            Preview = definition?.For(ownSeed ?? SampleSeed),
            IsOwnSession = ownSeed is not null,
        }, state.Refused is null ? null : refusedStatus);
    }

    private async Task<ulong?> FindOwnSeedAsync(Guid user, LabDefinition lab, CancellationToken cancellationToken) =>
        await sessions.CurrentAsync(user, lab.Id, cancellationToken) is { Lab.Seed: var seed } && OwnLab.CanDraw(lab, seed) ? seed : null;
}
