using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace KafkaQuiz.Data.Banks;

/// <summary>A Markdown page of a bank. The classes that have it in their list of work read its published text.</summary>
public sealed class BankNote
{
    /// <summary>So that the id fits where a playground stores what it was opened for.</summary>
    public const int NameMaxLength = 40;

    public const int IdMaxLength = 64;

    public const int TitleMaxLength = 100;

    /// <summary>The bank's key, a slash and the note's name. Lists of work and completion rules refer to it by this.</summary>
    public string Id { get; set; } = "";

    public string BankKey { get; set; } = "";

    public string Title { get; set; } = "";

    /// <summary>The section of the course beside which it stands; empty for none.</summary>
    public string Section { get; set; } = "";

    /// <summary>The working copy. It may have errors.</summary>
    public string Draft { get; set; } = "";

    /// <summary>What learners read; null until it is published.</summary>
    public string? Published { get; set; }

    /// <summary>The <see cref="Title"/> that learners see; empty until it is published.</summary>
    public string PublishedTitle { get; set; } = "";

    /// <summary>The <see cref="Section"/> beside which learners find it.</summary>
    public string PublishedSection { get; set; } = "";

    /// <summary>Whether the working copy differs from what learners get.</summary>
    public bool HasDraft => (Title, Section, Draft) != (PublishedTitle, PublishedSection, Published);

    /// <summary>Raised by every save. A save that began from another revision is refused.</summary>
    public int Revision { get; set; }
}

internal sealed class BankNoteConfiguration : IEntityTypeConfiguration<BankNote>
{
    public void Configure(EntityTypeBuilder<BankNote> builder)
    {
        builder.ToTable("BankNotes");
        builder.Property(note => note.Id).HasMaxLength(BankNote.IdMaxLength);
        builder.Property(note => note.Title).HasMaxLength(BankNote.TitleMaxLength);
        builder.Property(note => note.Section).HasMaxLength(16);
        builder.Property(note => note.PublishedTitle).HasMaxLength(BankNote.TitleMaxLength);
        builder.Property(note => note.PublishedSection).HasMaxLength(16);
        builder.HasOne<QuestionBank>().WithMany().HasForeignKey(note => note.BankKey).OnDelete(DeleteBehavior.Cascade);
    }
}
