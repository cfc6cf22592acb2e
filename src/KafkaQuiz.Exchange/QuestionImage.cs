using System.Security.Cryptography;

namespace KafkaQuiz.Exchange;

/// <summary>The image beside a question, named by its content.</summary>
/// <param name="MediaType">Such as <c>image/png</c>.</param>
/// <param name="Bytes">The file.</param>
public sealed record QuestionImage(string MediaType, byte[] Bytes)
{
    /// <summary>Maximum size of an image: 2 MiB.</summary>
    public const int MaxBytes = 2 * 1024 * 1024;

    /// <summary>What stands before the hash in a question's <c>figure</c>.</summary>
    public const string PathPrefix = "figures/";

    /// <summary>SHA-256 of the file, lower-case hex.</summary>
    public string Hash { get; } = Convert.ToHexStringLower(SHA256.HashData(Bytes));

    /// <summary>The value of a question's <c>figure</c> that refers to this image.</summary>
    public string Path => PathPrefix + Hash;

    internal string FileName => Hash[..16] + "." + MediaType["image/".Length..].Split('+')[0];

    /// <summary>A PNG, JPEG, GIF or WebP image, recognised by its first bytes. Null for any other file, and for one that is too large.</summary>
    public static QuestionImage? FromBytes(byte[] bytes) =>
        FindMediaType(bytes) is { } mediaType && bytes.Length <= MaxBytes ? new(mediaType, bytes) : null;

    internal static string? FindMediaType(byte[] bytes) => bytes switch
    {
        [0x89, 0x50, 0x4E, 0x47, ..] => "image/png",
        [0xFF, 0xD8, 0xFF, ..] => "image/jpeg",
        [0x47, 0x49, 0x46, 0x38, ..] => "image/gif",
        [0x52, 0x49, 0x46, 0x46, _, _, _, _, 0x57, 0x45, 0x42, 0x50, ..] => "image/webp",
        _ => null,
    };
}
