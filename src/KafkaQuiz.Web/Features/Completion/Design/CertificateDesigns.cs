using KafkaQuiz.Credentials.Paper;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Web.Platform.Uploads;

namespace KafkaQuiz.Web.Features.Completion.Design;

/// <summary>A change of the certificate design. What is null stays as it is; what is empty is removed.</summary>
internal sealed record DesignChange(byte[]? Logo = null, byte[]? Seal = null, string? Hours = null);

/// <summary>Reads and changes the logo, the seal and the hours of the course.</summary>
internal sealed class CertificateDesigns(KafkaQuizDbContext database, TimeProvider time, UploadReader uploads)
{
    /// <summary>An empty design until an administrator has saved one.</summary>
    public async Task<CertificateDesign> ReadAsync(CancellationToken cancellationToken) =>
        await database.Set<CertificateDesign>().AsNoTracking().SingleOrDefaultAsync(cancellationToken) ?? new();

    /// <returns>What is wrong; nothing is changed then.</returns>
    public async Task<FormErrors> ChangeAsync(Guid administrator, DesignChange change, CancellationToken cancellationToken)
    {
        var errors = new FormErrors();
        if (await FindProblemAsync(change.Logo, cancellationToken) is { } logoProblem) errors["logo"] = logoProblem;
        if (await FindProblemAsync(change.Seal, cancellationToken) is { } sealProblem) errors["seal"] = sealProblem;
        int? minutes = TrainingHours.ParseMinutes(change.Hours, errors);
        if (errors.Count > 0) return errors;

        await database.InOneTransactionAsync(
            async () =>
            {
                var design = await database.Set<CertificateDesign>().SingleOrDefaultAsync(cancellationToken)
                    ?? database.Add(new CertificateDesign { Id = CertificateDesign.SingleId }).Entity;
                if (change.Logo is not null) design.Logo = change.Logo.Length == 0 ? null : change.Logo;
                if (change.Seal is not null) design.Seal = change.Seal.Length == 0 ? null : change.Seal;
                if (change.Hours is not null) design.CourseMinutes = minutes;
                if (database.Entry(design).State == EntityState.Unchanged) return;
                design.ChangedAt = time.GetUtcNow();
                design.ChangedBy = administrator;
                await database.SaveChangesAsync(cancellationToken);
            },
            cancellationToken);
        return errors;
    }

    private async Task<string?> FindProblemAsync(byte[]? file, CancellationToken cancellationToken)
    {
        if (file is null or []) return null;
        var (problem, failure) = await uploads.CheckImageAsync(file, cancellationToken);
        return failure?.Shown() ?? Describe(problem);
    }

    private static string? Describe(ImageProblem? problem) => problem switch
    {
        null => null,
        ImageProblem.TooManyBytes => T("파일은 1 MiB까지 올릴 수 있습니다.", "The file must be at most 1 MiB."),
        ImageProblem.TooManyPixels => T(
            $"가로와 세로가 각각 {CertificateImages.MaxPixels}픽셀 이하여야 합니다.",
            $"The width and height must each be at most {CertificateImages.MaxPixels} pixels."),
        _ => T("이미지를 읽을 수 없습니다. PNG나 JPEG로 다시 저장해 올려 주세요.", "The image cannot be read. Save it again as PNG or JPEG."),
    };
}
