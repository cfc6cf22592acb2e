namespace KafkaQuiz.Content.Labs;

/// <summary>A lab as it is authored. <see cref="For"/> fills in a learner's variables.</summary>
public abstract record LabDefinition
{
    /// <summary>Unique among labs: <c>manual-commit</c>. Never reused, never renamed.</summary>
    public required string Id { get; init; }

    /// <summary>
    /// What the learner does in it. Every kind but <see cref="LabKind.Standard"/> is optional and needs a practice cluster.
    /// </summary>
    public LabKind Kind { get; init; }

    /// <summary>The section that it belongs to: <c>4.6</c>. Empty for an instructor's incident that names none.</summary>
    public required string Section { get; init; }

    /// <summary>Its name. The same for every learner: it has no variables.</summary>
    public required LocalizedText Title { get; init; }

    /// <summary>Minutes that it takes a learner who read the section, 3 to 120.</summary>
    public required int Minutes { get; init; }

    /// <summary>How hard its author says it is; null if the lab does not say.</summary>
    public LabDifficulty? Difficulty { get; init; }

    /// <summary>The sections that a learner should have read besides <see cref="Section"/>. Default none.</summary>
    public IReadOnlyList<string> Needs { get; init; } = [];

    /// <summary>What it needs of a cluster.</summary>
    public required ClusterNeed Cluster { get; init; }

    /// <summary>
    /// The real program that the learner connects to the cluster, such as Kafka Connect; null if the lab needs none. Such a lab has no
    /// attempts to replay.
    /// </summary>
    public LocalizedText? RunsWith { get; init; }

    /// <summary>The section's objectives that it proves, 1 to 4: "can …".</summary>
    public required IReadOnlyList<LocalizedText> Proves { get; init; }

    /// <summary>The tasks' ids and points, the same for every learner.</summary>
    public required IReadOnlyList<LabTaskOutline> Tasks { get; init; }

    /// <summary>Canonical JSON of the lab's file; with a copy of it and of the pages a verdict can be recomputed after an edit.</summary>
    public required string Canonical { get; init; }

    /// <summary>SHA-256 of the canonical form and of its pages, lower-case hex.</summary>
    public required string ContentHash { get; init; }

    /// <summary>
    /// True where a task can only be judged by what a practice cluster wrote down: then no other cluster is accepted, and the lab's page says so before it is started.
    /// <see cref="OwnClusterRules"/> has the other reasons.
    /// </summary>
    public virtual bool IsPracticeOnly => false;

    /// <summary>
    /// True where a cluster of the learner's own is accepted, but part of how a task was done can be seen on a practice cluster only. The lab's page says so before it is started.
    /// </summary>
    public virtual bool IsLooserElsewhere => false;

    /// <summary>What is judged by another rule on a cluster of the learner's own, and what does not count there; told before the start. Null where the lab says nothing.</summary>
    public LocalizedText? Elsewhere { get; init; }

    /// <summary>What this lab grades that only a practice cluster records; shown before the start. Null if it gives no reason.</summary>
    public LocalizedText? WhyPracticeOnly { get; init; }

    /// <summary><c>marking: own-work</c>: each task earns for its own work, row by row, even while it waits for another.</summary>
    internal bool EarnsForOwnWork { get; init; }

    /// <summary>The causes that a seed can draw, if the lab is an incident. Learners are not told.</summary>
    public virtual IReadOnlyList<string> Causes => [];

    /// <summary>All points of its tasks.</summary>
    public decimal Points => Tasks.Sum(task => task.Points);

    /// <summary>The page as written, with its marks.</summary>
    public abstract LocalizedText PageTemplate { get; }

    /// <summary>The lab of one learner: the same content and seed give the same lab on every machine.</summary>
    public abstract Lab For(ulong seed);

    /// <summary>
    /// What may leave the server in place of a learner's seed: names and numbers that the learner is told follow from it, and what they are to find out does not.
    /// </summary>
    public virtual ulong OpenSeed(ulong seed) => seed;

    /// <summary>
    /// The lab of one learner for a cluster that the server cannot reach: the same names, and other secrets, because the learner's own machine is told them when it prepares the cluster.
    /// </summary>
    public virtual Lab ForElsewhere(ulong seed) => For(seed);

    /// <summary>
    /// A learner's lab (JSON) as a collector on their own machine needs it: what to look at there, and what the setup writes. What checks compare with is sealed in it.
    /// </summary>
    public virtual string Collecting(Lab lab) => throw new NotSupportedException("Only a lab of a file can be collected for elsewhere.");

    /// <summary>Reads what <see cref="Collecting"/> wrote: it serves to collect evidence and to run the setup, not to grade.</summary>
    public virtual Lab ReadCollecting(string collecting) => throw new NotSupportedException("Only a lab of a file can be collected for elsewhere.");
}

/// <summary>What a lab needs of any cluster, the learner's own or the practice cluster.</summary>
/// <param name="Brokers">Least number of live brokers, 1 to 9; 0 where the lab is done without a cluster: its checks look at answers alone.</param>
/// <param name="LogDirs">Log directories of each broker of a practice cluster, 1 to 4. Default 1.</param>
/// <param name="Machine">The learner starts the servers: a practice cluster begins as a computer on which nothing runs.</param>
public sealed record ClusterNeed(int Brokers, int LogDirs = 1, bool Machine = false)
{
    /// <summary>
    /// <c>metadata.version</c> with which a practice cluster was once set up, such as <c>3.8-IV0</c>: it has been in use since, and has had several controllers. Null for a fresh one.
    /// </summary>
    public string? Release { get; init; }

    /// <summary>The lab declares <c>users</c>, so a practice cluster requires SASL and has the authorizer.</summary>
    public bool HasUsers { get; init; }

    /// <summary><c>simple: true</c>: the lab needs only the console, so its page offers no faults, time travel or files.</summary>
    public bool IsSimple { get; init; }

    /// <summary><c>catch-up: 20s</c>: how long a restarted broker of a practice cluster needs to rejoin the ISR. Default zero.</summary>
    public TimeSpan CatchUpTime { get; init; }
}

/// <summary>A task's id and points.</summary>
public sealed record LabTaskOutline(string Id, decimal Points)
{
    /// <summary>Id of the section's objective that it measures; null where the lab says none.</summary>
    public string? Objective { get; init; }
}
