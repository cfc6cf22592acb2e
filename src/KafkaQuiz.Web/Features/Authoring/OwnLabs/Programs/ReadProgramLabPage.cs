using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;

/// <summary>The page on which a programming lab is written, with how far its author has recorded and proven it.</summary>
internal sealed class ReadProgramLabPage(EditProgramLab edit, ReadProgramTrials trials, ReadLabUse use)
{
    public async Task<IResult> HandleAsync(
        Guid user, InstructorLab stored, Lab lab, CancellationToken cancellationToken,
        bool isSaved = false, LabRefusal? refusal = null, IFormCollection? posted = null, FormErrors? errors = null)
    {
        bool needsModel = lab.Program!.Exercise is { IsRecorded: false };
        int refusedStatus = refusal is { IsConflict: true } ? StatusCodes.Status409Conflict : StatusCodes.Status422UnprocessableEntity;
        return ProgramLabPage.Render(new()
        {
            Stored = stored,
            Lab = lab,
            Use = await use.HandleAsync(user, stored, cancellationToken),
            Trials = needsModel ? null : await trials.HandleAsync(user, lab, cancellationToken),
            IsRecording = needsModel && await edit.IsRecordingAsync(user, lab, cancellationToken),
            IsSaved = isSaved,
            Reasons = refusal?.Reasons ?? [],
            Posted = posted,
            Errors = errors ?? [],
        }, refusal is null ? null : refusedStatus);
    }
}
