namespace KafkaQuiz.Differential.Tests;

// Tests that start their own nodes mostly wait for them, so these collections run at the same time. The classes of a collection share
// one JVM, in which a node starts much sooner than in a new one.

/// <summary>Tests that start single nodes.</summary>
[CollectionDefinition(nameof(OwnNodes))]
public sealed class OwnNodes : ICollectionFixture<KafkaTools>;

/// <summary>Tests that start several brokers or controllers.</summary>
[CollectionDefinition(nameof(OwnClusters))]
public sealed class OwnClusters : ICollectionFixture<KafkaTools>;

/// <summary>Tests that start containers.</summary>
[CollectionDefinition(nameof(OwnContainers))]
public sealed class OwnContainers;
