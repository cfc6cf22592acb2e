namespace KafkaQuiz.Web.Features.Grades.Marking;

/// <summary>The part of an address that names one essay question of an assignment.</summary>
/// <param name="Id">The class.</param>
/// <param name="Section">The key of the question's bank.</param>
/// <param name="Name">The question's id within its bank.</param>
internal readonly record struct EssayRoute(Guid Id, Guid Assignment, string Section, string Name)
{
    /// <summary>The route of an assignment's marking, below <c>/classes</c>.</summary>
    public const string AssignmentPattern = "{id:guid}/assignments/{assignment:guid}/marking";

    public const string Pattern = AssignmentPattern + "/{section}/{name}";

    public string QuestionId => $"{Section}/{Name}";
}
