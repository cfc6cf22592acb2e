using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Components;

namespace KafkaQuiz.Web.Platform.Layout;

/// <summary>A page that shows one model, which its handler has loaded. The compiler checks what the handler gives it.</summary>
public abstract class Page<TSelf, TModel> : ComponentBase
    where TSelf : Page<TSelf, TModel>
    where TModel : class
{
    [Parameter, EditorRequired]
    public TModel Model { get; set; } = null!;

    [SuppressMessage("Design", "CA1000", Justification = "It is called on the page, which needs no type arguments.")]
    public static RazorComponentResult<TSelf> Render(TModel model, int? status = null) =>
        new(new Dictionary<string, object?>(1) { [nameof(Model)] = model }) { StatusCode = status };
}
