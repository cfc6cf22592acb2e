using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace KafkaQuiz.Data.Labs;

/// <summary>
/// The source with which a lab's page started a run. The session's evaluations from <see cref="StartedAt"/> until
/// <see cref="SupersededAt"/> are those of this run.
/// </summary>
public sealed class ProgramSource
{
    public Guid Id { get; set; }

    public Guid SessionId { get; set; }

    public string Source { get; set; } = "";

    public DateTimeOffset StartedAt { get; set; }

    /// <summary>When another run took its place, or it ended without a verdict; null until then.</summary>
    public DateTimeOffset? SupersededAt { get; set; }

    public LabSession? Session { get; set; }
}

internal sealed class ProgramSourceConfiguration : IEntityTypeConfiguration<ProgramSource>
{
    public void Configure(EntityTypeBuilder<ProgramSource> builder)
    {
        builder.ToTable("ProgramSources");
        builder.Property(source => source.Id).ValueGeneratedNever();
        builder.HasOne(source => source.Session).WithMany().HasForeignKey(source => source.SessionId).OnDelete(DeleteBehavior.Cascade);
        builder.HasIndex(source => new { source.SessionId, source.StartedAt });
    }
}
