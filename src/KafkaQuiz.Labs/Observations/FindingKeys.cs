using System.Collections;
using System.Globalization;
using System.Reflection;
using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Observations;

/// <summary>
/// Names a failed requirement by its check and by what was measured, alike for all learners. Acceptances store these keys, so a change
/// here ends them.
/// </summary>
internal sealed class FindingKeys(LearnerNames names)
{
    private const BindingFlags AllFields = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    /// <param name="task">The task's id.</param>
    /// <param name="check">The check that failed.</param>
    /// <param name="causes">The measurements that made it fail.</param>
    /// <param name="details">Whatever else tells one learner's result from another's.</param>
    public string Create(string task, Check check, IReadOnlyList<Measurement> causes, IEnumerable<string> details)
    {
        decimal? amount = FindAmount(causes);
        var results = amount is null
            ? causes
            : causes.Select(cause => cause.Quantity == causes[0].Quantity ? cause with { Observed = MeasuredValue.Missing } : cause);
        string hash = Create(task, check, Summarize(check, [.. results], details));
        return amount is { } number ? new AmountKey(hash, number, number).ToString() : hash;
    }

    /// <summary>The key for a result that <see cref="Summarize"/> has hashed.</summary>
    public string Create(string task, Check check, string result) => Observation.Hash($"{task}\n{Write(check)}\n{result}");

    /// <summary>A hash of what was measured.</summary>
    public string Summarize(Check check, IReadOnlyList<Measurement> causes, IEnumerable<string> details)
    {
        // Two replicas in every partition are the same result, whether a learner has made three partitions or four.
        bool isUniform = check is ReplicationFactor or InSyncReplicas && causes.DistinctBy(cause => cause.Observed).Count() == 1;
        var lines = causes.Select(cause => Write(isUniform ? cause with { Subject = cause.Subject with { Partition = null } } : cause));
        return Observation.Hash(string.Join('\n', lines.Concat(details.Select(Write)).Distinct().Order(StringComparer.Ordinal)));
    }

    /// <returns>The number that all causes of the main quantity share; null if it is no amount that a range can hold.</returns>
    private static decimal? FindAmount(IReadOnlyList<Measurement> causes)
    {
        // A negative setting means "unlimited", which is not the least amount.
        if (causes is not [{ IsMet: false, Observed.Number: >= 0 and var amount, Requirement: not Requirement.Holds } first, ..])
            return null;
        return causes.All(cause => cause.Quantity != first.Quantity || cause.Observed.Number == amount) ? amount : null;
    }

    /// <summary>Writes any check or measurement by its fields, so that a new kind of check needs no code here.</summary>
    private string Write(object? value) => value switch
    {
        null => "null",
        string text => $"\"{names.ToVariables(text).Replace("\"", "\"\"", StringComparison.Ordinal)}\"",
        decimal number => AmountKey.Write(number),
        IConvertible simple => simple.ToString(CultureInfo.InvariantCulture),
        IFormattable other => other.ToString(null, CultureInfo.InvariantCulture),
        IEnumerable items => $"[{string.Join(',', items.Cast<object?>().Where(item => item is not LabStep).Select(Write))}]",
        _ => $"{value.GetType().Name}({string.Join(',', ListFields(value))})",
    };

    /// <summary>An option that is not used is left out, so that adding one to a kind of check changes no key.</summary>
    private IEnumerable<string> ListFields(object value) =>
        from property in value.GetType().GetProperties(AllFields).OrderBy(property => property.Name, StringComparer.Ordinal)
        where property.CanWrite && property.Name != nameof(Check.IsToFindOut)
        let written = Write(property.GetValue(value))
        where written is not ("null" or "[]" or "\"\"") && (written != bool.FalseString || property.PropertyType != typeof(bool))
        select $"{property.Name}:{written}";
}
