using KafkaQuiz.Differential.Tests;
using KafkaQuiz.Differential.Tests.Banks;
using KafkaQuiz.Differential.Tests.Clusters;
using Xunit.Sdk;
using Xunit.v3;

[assembly: AssemblyFixture(typeof(ClusterPair))]
[assembly: Trait("Category", "Slow")]
[assembly: Xunit.v3.Parallelization(MaxThreads = 3)]
[assembly: TestCollectionOrderer(typeof(WholeClustersFirst))]

namespace KafkaQuiz.Differential.Tests;

/// <summary>Scenarios that break no broker: epochs are still those of the start.</summary>
[CollectionDefinition(nameof(WholeClusters), DisableParallelization = true)]
public sealed class WholeClusters : ICollectionFixture<ScenarioClusters>;

/// <summary>Scenarios that break brokers, the same on both clusters.</summary>
[CollectionDefinition(nameof(BrokenBrokers), DisableParallelization = true)]
public sealed class BrokenBrokers : ICollectionFixture<ScenarioClusters>;

/// <summary>Scenarios that break a broker that chance decides on: afterwards epochs differ.</summary>
[CollectionDefinition(nameof(BrokenByChance), DisableParallelization = true)]
public sealed class BrokenByChance : ICollectionFixture<ScenarioClusters>;

/// <summary>Tests of what the scenarios showed together.</summary>
[CollectionDefinition(nameof(AfterScenarios), DisableParallelization = true)]
public sealed class AfterScenarios;

/// <summary>Orders the collections that share the two clusters. They run one at a time, after all other collections.</summary>
public sealed class WholeClustersFirst : ITestCollectionOrderer
{
    private static readonly List<string> Order =
        [nameof(WholeClusters), nameof(BrokenBrokers), nameof(BrokenByChance), nameof(AfterScenarios), nameof(CourseBanks)];

    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(IReadOnlyCollection<TTestCollection> testCollections)
        where TTestCollection : ITestCollection => [.. testCollections.OrderBy(c => (uint)Order.IndexOf(c.TestCollectionDisplayName))];
}
