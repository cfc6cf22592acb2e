using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Web.Platform.Markdown;
using Microsoft.AspNetCore.Components;

namespace KafkaQuiz.Web.Features.Quizzes.Questions;

/// <summary>What the parts of a question's card share. With a verdict the answer is shown as it was judged, else as controls to give it.</summary>
public abstract class QuestionComponent<TVariant> : ComponentBase
    where TVariant : QuestionVariant
{
    [Parameter, EditorRequired] public RunItem Item { get; set; } = null!;

    /// <summary>How the answer was judged; null while it may still be given.</summary>
    [Parameter] public GradedResponse? Verdict { get; set; }

    /// <inheritdoc cref="QuestionForm.OfLearner"/>
    [CascadingParameter(Name = QuestionForm.OfLearner)] public bool IsOfLearner { get; set; }

    [Inject] protected MarkdownHtml Markdown { get; set; } = null!;

    protected TVariant Variant => (TVariant)Item.Variant;

    protected Response Given => Item.Response;

    /// <inheritdoc cref="RunItem.IsAccepted"/>
    protected bool IsAccepted => Verdict is not null && Item.IsAccepted;

    /// <summary>Whose answer is shown, as its reader calls it.</summary>
    protected string Whose => IsOfLearner ? T("학습자의 답", "Learner's answer") : T("내 답", "Your answer");

    /// <summary>Id of the element that asks the question.</summary>
    protected string AskId => QuestionForm.AskId(Item.Position);

    /// <summary>Id of what must change in the answer.</summary>
    protected string NoticeId => QuestionForm.NoticeId(Item.Position);

    protected string Name(string field) => QuestionForm.Name(Item.Position, field);

    protected PartVerdict? Part(string key) => Verdict?.Parts.FirstOrDefault(part => part.Key == key);
}
