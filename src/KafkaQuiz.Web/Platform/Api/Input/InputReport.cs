namespace KafkaQuiz.Web.Platform.Api.Input;

/// <summary>What is wrong with the input of one call, by the name of a query parameter or a path such as <c>cells[0].grade</c>.</summary>
internal sealed class InputReport
{
    /// <summary>The name of the body as a whole.</summary>
    public const string Body = "$";

    // The names come from the caller, so their number has no other bound.
    private const int MaxNames = 20;

    private const int MaxNamesInDetail = 3;

    private readonly FormErrors _refused = [];

    /// <summary>Input that cannot be read, or that would have no effect. Ignoring a misspelt field could publish an exam.</summary>
    public void Refuse(string name, string message)
    {
        // JSON allows an empty name, which here would mean the detail.
        if (_refused.Count < MaxNames) _refused.TryAdd(name.Length > 0 ? name : "\"\"", message);
    }

    /// <returns>Null if the call may go on.</returns>
    public ValidationProblem? ToRefusal()
    {
        if (_refused.Count == 0) return null;

        // Many clients show only the detail.
        _refused[""] = string.Join(' ', _refused.Take(MaxNamesInDetail).Select(error => $"{error.Key}: {error.Value}"));
        return _refused.ToProblem();
    }
}
