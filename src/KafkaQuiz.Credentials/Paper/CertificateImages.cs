using System.Buffers.Binary;
using System.IO.Compression;
using PdfSharp.Drawing;

namespace KafkaQuiz.Credentials.Paper;

/// <summary>Why a file cannot be printed on a certificate.</summary>
public enum ImageProblem
{
    /// <summary>It is neither PNG nor JPEG, or it is damaged.</summary>
    Unreadable,

    /// <summary>It has more than <see cref="CertificateImages.MaxBytes"/>.</summary>
    TooManyBytes,

    /// <summary>A side has more than <see cref="CertificateImages.MaxPixels"/>.</summary>
    TooManyPixels,
}

/// <summary>The issuer's logo and seal, each a PNG or JPEG file that passed <see cref="Check"/>, or null.</summary>
public sealed record CertificateImages(byte[]? Logo, byte[]? Seal)
{
    /// <summary>The largest file, 1 MiB.</summary>
    public const int MaxBytes = 1024 * 1024;

    /// <summary>The longest side. Each PDF decodes the images again, so this bounds its time and memory.</summary>
    public const int MaxPixels = 2000;

    /// <summary>Neither a logo nor a seal.</summary>
    public static CertificateImages None { get; } = new(null, null);

    private static ReadOnlySpan<byte> PngSignature => [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A];

    /// <summary>The media type of a file that passed <see cref="Check"/>.</summary>
    public static string GetMediaType(ReadOnlySpan<byte> file) => file.StartsWith(PngSignature) ? "image/png" : "image/jpeg";

    /// <summary>Null if the file can be printed.</summary>
    public static ImageProblem? Check(byte[] file)
    {
        if (file.Length > MaxBytes) return ImageProblem.TooManyBytes;
        bool isPng = file.Length >= 24 && file.AsSpan().StartsWith(PngSignature);
        if (!isPng && file is not [0xFF, 0xD8, ..]) return ImageProblem.Unreadable;

        // A small PNG can decode to gigabytes, so its header is read first. A JPEG is embedded without being decoded.
        if (isPng && Math.Max(ReadSize(file, 16), ReadSize(file, 20)) > MaxPixels) return ImageProblem.TooManyPixels;
        try
        {
            if (isPng && HasExcessData(file)) return ImageProblem.Unreadable;
            using var image = Open(file);
            if (image.PixelWidth < 1 || image.PixelHeight < 1) return ImageProblem.Unreadable;
            return Math.Max(image.PixelWidth, image.PixelHeight) > MaxPixels ? ImageProblem.TooManyPixels : null;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // PDFsharp reports damaged files with many exception types, including Exception itself.
            return ImageProblem.Unreadable;
        }
    }

    internal static XImage Open(byte[] file) =>
        XImage.FromStream(new MemoryStream(file, 0, file.Length, writable: false, publiclyVisible: true));

    /// <summary>Whether a PNG unpacks to more than its pixels can hold. PDFsharp would unpack all of it, for every certificate.</summary>
    private static bool HasExcessData(byte[] png)
    {
        const int chunkOverhead = 12;
        const int zlibHeaderBytes = 2;
        using var packed = new MemoryStream();
        for (long start = PngSignature.Length; start + chunkOverhead <= png.Length; start += chunkOverhead + ReadSize(png, (int)start))
        {
            var rest = png.AsSpan((int)start + 8);
            if (png.AsSpan((int)start + 4).StartsWith("IDAT"u8))
                packed.Write(rest[..(int)Math.Min(ReadSize(png, (int)start), rest.Length)]);
        }

        // A pixel has at most 8 bytes. The margin is for the filter bytes of the rows, of which an interlaced image has more.
        long room = 8 * (ReadSize(png, 16) + 1L) * (ReadSize(png, 20) + 8L);
        packed.Position = zlibHeaderBytes;
        using var pixels = new DeflateStream(packed, CompressionMode.Decompress);
        byte[] buffer = new byte[81920];
        while (room >= 0 && pixels.Read(buffer) is > 0 and int count) room -= count;
        return room < 0;
    }

    private static uint ReadSize(byte[] file, int offset) => BinaryPrimitives.ReadUInt32BigEndian(file.AsSpan(offset));
}
