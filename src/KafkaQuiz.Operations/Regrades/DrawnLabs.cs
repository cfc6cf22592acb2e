using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;

namespace KafkaQuiz.Operations.Regrades;

/// <summary>
/// One version of a lab with the variables of recent sessions. Filling them in reads and validates the whole lab, and a session has
/// many evaluations.
/// </summary>
internal sealed class DrawnLabs(LabDefinition definition)
{
    private const int MaxLabs = 200;

    private readonly Dictionary<(long Seed, bool IsSelfReported), Lab> _labs = [];
    private readonly Dictionary<(long Seed, string Hash), bool> _sameStarts = [];
    private readonly Dictionary<string, LabDefinition> _startedVersions = new(StringComparer.Ordinal);

    public LabDefinition Definition => definition;

    public Lab Get(long seed, bool isSelfReported)
    {
        if (_labs.TryGetValue((seed, isSelfReported), out var lab)) return lab;
        if (_labs.Count == MaxLabs) _labs.Clear();
        lab = isSelfReported ? definition.ForElsewhere(unchecked((ulong)seed)) : definition.For(unchecked((ulong)seed));
        return _labs[(seed, isSelfReported)] = lab;
    }

    /// <summary>Whether the version of an instructor's lab that a learner started had another setup, or showed other values.</summary>
    public bool HasOtherStart(LabVersion started, long seed)
    {
        if (started.Hash == definition.ContentHash || !OwnLab.IsOwn(definition.Id)) return false;
        if (!_startedVersions.TryGetValue(started.Hash, out var earlier))
            _startedVersions[started.Hash] = earlier = LabRegrader.Archived(started);
        if (!_sameStarts.TryGetValue((seed, started.Hash), out bool isSame))
            _sameStarts[(seed, started.Hash)] = isSame = OwnLab.HasSameStart(earlier, definition, unchecked((ulong)seed));
        return !isSame;
    }
}
