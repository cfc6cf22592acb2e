namespace KafkaQuiz.Web.Platform.Api.Input;

/// <summary>
/// The names of a JSON body's own fields. Binding turns an omitted field into null, so a handler for which null removes a value has
/// to ask here: an omitted field must remove nothing.
/// </summary>
internal sealed class SentFields(IEnumerable<string> names)
{
    private readonly HashSet<string> _names = new(names, StringComparer.OrdinalIgnoreCase);

    public static SentFields Of(HttpContext http) => http.Features.Get<SentFields>() ?? new([]);

    /// <param name="name">In any letter case, so <c>nameof</c> serves.</param>
    public bool Has(string name) => _names.Contains(name);
}
