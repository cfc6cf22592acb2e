using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace KafkaQuiz.Data.Banks;

internal sealed class QuestionBankConfiguration : IEntityTypeConfiguration<QuestionBank>
{
    public void Configure(EntityTypeBuilder<QuestionBank> builder)
    {
        builder.ToTable("QuestionBanks");
        builder.HasKey(bank => bank.Key);
        builder.Property(bank => bank.Key).HasMaxLength(QuestionBank.KeyMaxLength);
        builder.Property(bank => bank.Name).HasMaxLength(QuestionBank.NameMaxLength);
        builder.Property(bank => bank.Secret).HasMaxLength(64);
        builder.HasOne<User>().WithMany().HasForeignKey(bank => bank.OwnerId).OnDelete(DeleteBehavior.SetNull);
    }
}

internal sealed class BankShareConfiguration : IEntityTypeConfiguration<BankShare>
{
    public void Configure(EntityTypeBuilder<BankShare> builder)
    {
        builder.ToTable("BankShares");
        builder.HasKey(share => new { share.BankKey, share.UserId });
        builder.HasOne<QuestionBank>().WithMany().HasForeignKey(share => share.BankKey).OnDelete(DeleteBehavior.Cascade);
        builder.HasOne<User>().WithMany().HasForeignKey(share => share.UserId).OnDelete(DeleteBehavior.Cascade);
    }
}

internal sealed class BankClassGrantConfiguration : IEntityTypeConfiguration<BankClassGrant>
{
    public void Configure(EntityTypeBuilder<BankClassGrant> builder)
    {
        builder.ToTable("BankClassGrants");
        builder.HasKey(grant => new { grant.BankKey, grant.ClassId });
        builder.HasOne<QuestionBank>().WithMany().HasForeignKey(grant => grant.BankKey).OnDelete(DeleteBehavior.Cascade);
        builder.HasOne<Classroom>().WithMany().HasForeignKey(grant => grant.ClassId).OnDelete(DeleteBehavior.Cascade);
    }
}

internal sealed class BankImageConfiguration : IEntityTypeConfiguration<BankImage>
{
    public void Configure(EntityTypeBuilder<BankImage> builder)
    {
        builder.ToTable("BankImages");
        builder.HasKey(image => new { image.BankKey, image.Hash });
        builder.Property(image => image.Hash).HasMaxLength(64);
        builder.Property(image => image.MediaType).HasMaxLength(32);
        builder.HasOne<QuestionBank>().WithMany().HasForeignKey(image => image.BankKey).OnDelete(DeleteBehavior.Cascade);
    }
}

internal sealed class BankQuestionConfiguration : IEntityTypeConfiguration<BankQuestion>
{
    public void Configure(EntityTypeBuilder<BankQuestion> builder)
    {
        builder.ToTable("BankQuestions");
        builder.HasKey(question => new { question.BankKey, question.Name });
        builder.Property(question => question.Name).HasMaxLength(BankQuestion.NameMaxLength);
        builder.Property(question => question.Title).HasMaxLength(BankQuestion.TitleMaxLength);
        builder.Property(question => question.Kind).HasMaxLength(32);
        builder.HasIndex(question => new { question.BankKey, question.Position });
        builder.HasIndex(question => new { question.BankKey, question.BankRevision });
        builder.HasOne<QuestionBank>().WithMany().HasForeignKey(question => question.BankKey).OnDelete(DeleteBehavior.Cascade);
    }
}

internal sealed class BankQuestionVersionConfiguration : IEntityTypeConfiguration<BankQuestionVersion>
{
    public void Configure(EntityTypeBuilder<BankQuestionVersion> builder)
    {
        builder.ToTable("BankQuestionVersions");
        builder.HasKey(version => new { version.BankKey, version.Name, version.Number });
        builder.Property(version => version.Number).ValueGeneratedNever();
        builder.Property(version => version.ContentHash).HasMaxLength(64);
        builder.HasIndex(version => version.ContentHash);
        builder.HasOne<BankQuestion>().WithMany()
            .HasForeignKey(version => new { version.BankKey, version.Name }).OnDelete(DeleteBehavior.Cascade);
        builder.HasOne<User>().WithMany().HasForeignKey(version => version.AuthorId).OnDelete(DeleteBehavior.SetNull);
    }
}

internal sealed class QuestionReportConfiguration : IEntityTypeConfiguration<QuestionReportEntry>
{
    public void Configure(EntityTypeBuilder<QuestionReportEntry> builder)
    {
        builder.ToTable("QuestionReports");
        builder.Property(report => report.Id).ValueGeneratedNever();
        builder.Property(report => report.Text).HasMaxLength(QuestionReportEntry.TextMaxLength);
        builder.HasIndex(report => new { report.BankKey, report.Name, report.ReporterId }).IsUnique();
        builder.HasOne<BankQuestion>().WithMany()
            .HasForeignKey(report => new { report.BankKey, report.Name }).OnDelete(DeleteBehavior.Cascade);
        builder.HasOne<User>().WithMany().HasForeignKey(report => report.ReporterId).OnDelete(DeleteBehavior.Cascade);
    }
}
