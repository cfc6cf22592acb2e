using System.Runtime.CompilerServices;
using KafkaQuiz.Replays.LocalKafka;
using Xunit.Sdk;
using Xunit.v3;

namespace KafkaQuiz.Differential.Tests;

/// <summary>A scenario in which the practice cluster must answer as Kafka does; see <see cref="DifferentialTest"/>.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ScenarioAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1) : FactAttribute(file, line);

/// <summary>A test that exists only where there is a real Kafka. <see cref="RealKafkaIsThereTests"/> is skipped in place of all.</summary>
[XunitTestCaseDiscoverer(typeof(WhereKafkaIs))]
[AttributeUsage(AttributeTargets.Method)]
public sealed class NeedsKafkaAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
    : FactAttribute(file, line), ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Category", "External")];
}

/// <summary>See <see cref="NeedsKafkaAttribute"/>.</summary>
public sealed class WhereKafkaIs : IXunitTestCaseDiscoverer
{
    public ValueTask<IReadOnlyCollection<IXunitTestCase>> Discover(ITestFrameworkDiscoveryOptions discoveryOptions, IXunitTestMethod testMethod, IFactAttribute factAttribute) =>
        KafkaHome.Find(out _) is null ? new([]) : new FactDiscoverer().Discover(discoveryOptions, testMethod, factAttribute);
}
