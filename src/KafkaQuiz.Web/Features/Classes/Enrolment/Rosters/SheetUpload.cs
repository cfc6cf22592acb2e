using System.Buffers.Text;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>
/// The limits of roster and grade files, and their way through forms. The server keeps no file: the preview carries it in a hidden field,
/// so that it can be read again with other columns.
/// </summary>
internal static class SheetUpload
{
    public const int MaxBytes = 4 * 1024 * 1024;

    public const int MaxPeople = 2_000;

    public const string ContentField = "content";

    /// <summary>Room for a file in Base64 and the rest of the form. The reader holds the limit of the file itself.</summary>
    public static readonly BodyLimit PreviewLimit = new(MaxBytes * 3 / 2) { MaxFileBytes = MaxBytes };

    /// <summary>Room for the rows of any file that the preview accepts: as JSON in a form, Korean text is several times as long.</summary>
    public static readonly BodyLimit ConfirmLimit = new(MaxBytes * 6);

    /// <summary>For rows in a hidden field, which Razor encodes itself.</summary>
    public static readonly JsonSerializerOptions Json = new(JsonSerializerOptions.Web) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static string LimitsText =>
        T($"{MaxBytes / 1024 / 1024}MB, {MaxPeople:N0}명까지 가져올 수 있습니다.", $"Up to {MaxBytes / 1024 / 1024} MB and {MaxPeople:N0} people.");

    /// <summary>Lets a form have long fields, and a ticked box for every person.</summary>
    public static RouteHandlerBuilder WithLargeForm(this RouteHandlerBuilder route, BodyLimit limit) =>
        route.WithMetadata(limit).WithFormOptions(valueCountLimit: MaxPeople * 3, valueLengthLimit: (int)limit.MaxRequestBodySize!.Value);

    /// <returns>The uploaded file, or the one that a preview sent back; null if the form has neither.</returns>
    public static async Task<byte[]?> ReadAsync(IFormCollection form, CancellationToken cancellationToken)
    {
        if (form.Files["file"] is { Length: > 0 } file)
        {
            using var content = new MemoryStream();
            await file.CopyToAsync(content, cancellationToken);
            return content.ToArray();
        }

        string carried = form[ContentField].ToString();
        return carried.Length > 0 && Base64Url.IsValid(carried) ? Base64Url.DecodeFromChars(carried) : null;
    }
}
