using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace KafkaQuiz.Data.Labs;

internal sealed class LabRelayConfiguration : IEntityTypeConfiguration<LabRelay>
{
    public void Configure(EntityTypeBuilder<LabRelay> builder)
    {
        builder.ToTable("LabRelays");
        builder.HasKey(relay => relay.LearnerId);
        builder.Property(relay => relay.LabId).HasMaxLength(64);
        builder.Property(relay => relay.CodeHash).HasMaxLength(64);
        builder.HasOne(relay => relay.Learner).WithMany().HasForeignKey(relay => relay.LearnerId).OnDelete(DeleteBehavior.Cascade);
        builder.HasIndex(relay => relay.CodeHash).IsUnique();
    }
}
