using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace KafkaQuiz.Data.Accounts;

/// <summary>ASP.NET Core Identity's own tables, under names without the AspNet prefix.</summary>
internal sealed class IdentityTables :
    IEntityTypeConfiguration<IdentityUserClaim<Guid>>, IEntityTypeConfiguration<IdentityUserLogin<Guid>>,
    IEntityTypeConfiguration<IdentityUserToken<Guid>>, IEntityTypeConfiguration<IdentityUserRole<Guid>>,
    IEntityTypeConfiguration<IdentityRoleClaim<Guid>>, IEntityTypeConfiguration<IdentityUserPasskey<Guid>>
{
    public void Configure(EntityTypeBuilder<IdentityUserClaim<Guid>> builder) => builder.ToTable("UserClaims");

    public void Configure(EntityTypeBuilder<IdentityUserLogin<Guid>> builder) => builder.ToTable("UserLogins");

    public void Configure(EntityTypeBuilder<IdentityUserToken<Guid>> builder) => builder.ToTable("UserTokens");

    public void Configure(EntityTypeBuilder<IdentityUserRole<Guid>> builder) => builder.ToTable("UserRoles");

    public void Configure(EntityTypeBuilder<IdentityRoleClaim<Guid>> builder) => builder.ToTable("RoleClaims");

    public void Configure(EntityTypeBuilder<IdentityUserPasskey<Guid>> builder)
    {
        builder.ToTable("UserPasskeys");
        // Each provider has its own way to write bytes and times in JSON, and a move or a backup copies the document as it is.
        builder.ComplexProperty(passkey => passkey.Data, data =>
        {
            // No page shows the make of an authenticator. Identity has mapped it, and ignoring a mapped property logs a warning.
            data.Metadata.ComplexType.RemoveProperty(nameof(IdentityPasskeyData.Aaguid));
            data.Ignore(row => row.Aaguid);
            data.Property(row => row.PublicKey).HasConversion<PasskeyBytesConverter, ArrayStructuralComparer<byte>>();
            data.Property(row => row.AttestationObject).HasConversion<PasskeyBytesConverter, ArrayStructuralComparer<byte>>();
            data.Property(row => row.ClientDataJson).HasConversion<PasskeyBytesConverter, ArrayStructuralComparer<byte>>();
            data.Property(row => row.CreatedAt).HasConversion<PasskeyTimeConverter>();
        });
    }
}
