using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace KafkaQuiz.Data.Levels;

internal sealed class LevelCheckConfiguration : IEntityTypeConfiguration<LevelCheck>
{
    public void Configure(EntityTypeBuilder<LevelCheck> builder)
    {
        builder.ToTable("LevelChecks");
        builder.Property(check => check.Id).ValueGeneratedNever();
        builder.HasOne<User>().WithMany().HasForeignKey(check => check.LearnerId).OnDelete(DeleteBehavior.Cascade);
        // A check stays its learner's when the class goes.
        builder.HasOne<LevelRound>().WithMany().HasForeignKey(check => check.RoundId).OnDelete(DeleteBehavior.SetNull);
    }
}

internal sealed class LevelCheckAnswerConfiguration : IEntityTypeConfiguration<LevelCheckAnswer>
{
    public void Configure(EntityTypeBuilder<LevelCheckAnswer> builder)
    {
        builder.ToTable("LevelCheckAnswers");
        builder.HasKey(answer => new { answer.CheckId, answer.Position });
        builder.Property(answer => answer.QuestionId).HasMaxLength(128);
        builder.HasOne<LevelCheck>().WithMany().HasForeignKey(answer => answer.CheckId).OnDelete(DeleteBehavior.Cascade);
    }
}

internal sealed class LevelRoundConfiguration : IEntityTypeConfiguration<LevelRound>
{
    public void Configure(EntityTypeBuilder<LevelRound> builder)
    {
        builder.ToTable("LevelRounds");
        builder.Property(round => round.Id).ValueGeneratedNever();
        builder.HasOne<Classroom>().WithMany().HasForeignKey(round => round.ClassId).OnDelete(DeleteBehavior.Cascade);
        builder.HasIndex(round => new { round.ClassId, round.Phase }).IsUnique();
    }
}
