using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace KafkaQuiz.Data.Classes;

/// <summary>공지: what the staff of a class tells all its members.</summary>
public sealed class ClassAnnouncement
{
    public const int TitleMaxLength = 100;

    public const int TextMaxLength = 5000;

    public Guid Id { get; set; }

    public Guid ClassId { get; set; }

    /// <summary>A single line.</summary>
    public string Title { get; set; } = "";

    /// <summary>Multi-line plain text.</summary>
    public string Text { get; set; } = "";

    /// <summary>The user who wrote it; kept when that account is deleted.</summary>
    public Guid By { get; set; }

    public DateTimeOffset At { get; set; }

    /// <summary>When it was last corrected; null where it never was.</summary>
    public DateTimeOffset? ChangedAt { get; set; }

    /// <summary>Mails are still to be written to members whose ids come after this one; null where none are.</summary>
    public Guid? MailsAfter { get; set; }
}

internal sealed class ClassAnnouncementConfiguration : IEntityTypeConfiguration<ClassAnnouncement>
{
    public void Configure(EntityTypeBuilder<ClassAnnouncement> builder)
    {
        builder.ToTable("ClassAnnouncements");
        builder.Property(announcement => announcement.Id).ValueGeneratedNever();
        builder.Property(announcement => announcement.Title).HasMaxLength(ClassAnnouncement.TitleMaxLength);
        builder.Property(announcement => announcement.Text).HasMaxLength(ClassAnnouncement.TextMaxLength);
        builder.HasOne<Classroom>().WithMany().HasForeignKey(announcement => announcement.ClassId).OnDelete(DeleteBehavior.Cascade);
        // The home page asks whether there is anything new.
        builder.HasIndex(announcement => new { announcement.ClassId, announcement.At });
        // Those of large classes whose mails are not all written, which are few: they are looked for every few minutes.
        builder.HasIndex(announcement => announcement.At, "IX_ClassAnnouncements_Mailing").HasFilter("\"MailsAfter\" IS NOT NULL");
    }
}
