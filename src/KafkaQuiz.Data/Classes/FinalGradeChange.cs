using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace KafkaQuiz.Data.Classes;

/// <summary>What a <see cref="FinalGradeChange"/> records.</summary>
public enum FinalGradeAction
{
    /// <summary>An instructor set a member's letter by hand, or removed that override (the letter is then empty).</summary>
    Override,

    /// <summary>The grades were finalised: one row for the class, and one for each learner with their letter, total and rank.</summary>
    Finalise,

    /// <summary>Finalised grades were reopened.</summary>
    Reopen,

    /// <summary>Provisional letters were published: one row for the class, and one for each learner, as for a finalisation.</summary>
    Publish,

    /// <summary>A learner appealed against the provisional letter. The row names no user, because it outlives an erasure.</summary>
    Appeal,

    /// <summary>An instructor answered a learner's appeal. The row holds the learner's letter and total at that time.</summary>
    Reply,
}

/// <summary>An entry in the history of a class's final grades. Rows are only ever added.</summary>
public sealed class FinalGradeChange
{
    public const int LetterMaxLength = 8;

    public Guid Id { get; set; }

    public Guid ClassId { get; set; }

    /// <summary>Null for an entry about the whole class.</summary>
    public Guid? MemberId { get; set; }

    /// <summary>Orders the entries of a class, since a clock can be set back. All rows of one finalisation share a revision.</summary>
    public int Revision { get; set; }

    public FinalGradeAction Action { get; set; }

    public string Letter { get; set; } = "";

    /// <summary>The final total when it was finalised, in millionths.</summary>
    public int? Total { get; set; }

    /// <summary>The rank when it was finalised.</summary>
    public int? Rank { get; set; }

    public string Why { get; set; } = "";

    /// <summary>The user who decided; kept when that account is deleted.</summary>
    public Guid By { get; set; }

    public DateTimeOffset At { get; set; }
}

internal sealed class FinalGradeChangeConfiguration : IEntityTypeConfiguration<FinalGradeChange>
{
    public void Configure(EntityTypeBuilder<FinalGradeChange> builder)
    {
        builder.ToTable("FinalGradeChanges");
        builder.Property(change => change.Id).ValueGeneratedNever();
        builder.Property(change => change.Letter).HasMaxLength(FinalGradeChange.LetterMaxLength);
        builder.Property(change => change.Why).HasMaxLength(GradeChange.WhyMaxLength);
        builder.HasOne<Classroom>().WithMany().HasForeignKey(change => change.ClassId).OnDelete(DeleteBehavior.Cascade);
        builder.HasOne<ClassMember>().WithMany().HasForeignKey(change => change.MemberId).OnDelete(DeleteBehavior.Cascade);
        builder.HasIndex(change => new { change.ClassId, change.Revision });
    }
}
