using KafkaQuiz.Labs.Tallies;

namespace KafkaQuiz.Labs.Components;

/// <summary>What a registry's topic says about a subject.</summary>
/// <param name="Topic">The registry's topic.</param>
/// <param name="Subject">Null to read the schemas only for decoding other topics.</param>
/// <param name="WithSchemas">Whether the evidence needs the text of each version.</param>
internal sealed record SchemasQuestion(string Topic, string? Subject = null, bool WithSchemas = false) : RecordQuestion(Topic, null, null)
{
    public override bool AllowsSample => false;

    protected override string Detail => Subject is null ? "schemas" : $"{(WithSchemas ? "schemas" : "versions")} of {Subject}";

    public override RecordTally Begin() => new SchemasTally(this);
}

internal sealed class SchemasTally(SchemasQuestion question) : RecordTally(question)
{
    private const int MaxVersions = 200;
    private const int MaxStoredLength = 256 * 1024;

    public SchemaCatalog Catalog { get; } = new();

    protected override bool IsFull => Catalog.IsFull;

    public override void Add(RecordSeen record) => Catalog.Add(record);

    protected override RecordDigest Fill(RecordDigest digest)
    {
        if (question.Subject is null) return digest;
        var subject = Catalog.Describe(question.Subject);
        var versions = subject.Versions.Select(version => question.WithSchemas ? version : version with { Schema = null }).ToList();
        bool isTooLarge = versions.Count > MaxVersions || versions.Sum(version => version.Schema?.Length) > MaxStoredLength;
        return isTooLarge ? digest with { Complete = false } : digest with { Subject = subject with { Versions = versions } };
    }
}
