using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace KafkaQuiz.Data.Labs;

/// <summary>What stands in the editor of a programming lab's page.</summary>
public sealed class ProgramDraft
{
    /// <summary>The longest source of a draft, and so of a run, in UTF-16 code units.</summary>
    public const int MaxLength = 30_000;

    public Guid SessionId { get; set; }

    public string Source { get; set; } = "";

    /// <summary>1 after the first save. A save names the revision that it replaces, so that two windows never overwrite each other.</summary>
    public int Revision { get; set; }

    public DateTimeOffset SavedAt { get; set; }

    public LabSession? Session { get; set; }
}

internal sealed class ProgramDraftConfiguration : IEntityTypeConfiguration<ProgramDraft>
{
    public void Configure(EntityTypeBuilder<ProgramDraft> builder)
    {
        builder.ToTable("ProgramDrafts");
        builder.HasKey(draft => draft.SessionId);
        builder.HasOne(draft => draft.Session).WithMany().HasForeignKey(draft => draft.SessionId).OnDelete(DeleteBehavior.Cascade);
    }
}
