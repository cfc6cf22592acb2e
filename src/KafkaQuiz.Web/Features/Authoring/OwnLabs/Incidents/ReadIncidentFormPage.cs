using KafkaQuiz.Content.Labs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Incidents;

/// <summary>The form of an incident, with a preview and whether its outage has been solved.</summary>
internal sealed class ReadIncidentFormPage(KafkaQuizDbContext database, LabVersions versions, ReadLabUse use, CurrentCourse course)
{
    public async Task<IResult> HandleAsync(Guid user, IncidentFormState state, int status, CancellationToken cancellationToken)
    {
        var definition = OwnLab.Read(state.Draft.ToYaml(), state.Stored.Id, course.Content).Lab;
        return IncidentFormPage.Render(new()
        {
            State = state,
            Use = await use.HandleAsync(user, state.Stored, cancellationToken),
            Preview = definition?.For(ReadLabEditorPage.SampleSeed),
            IsSolved = definition is not null && await SolvedOutages.ContainsAsync(database, versions, definition, cancellationToken),
        }, status);
    }
}
