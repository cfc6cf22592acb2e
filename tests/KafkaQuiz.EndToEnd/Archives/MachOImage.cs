using System.Buffers.Binary;
using System.Text;

namespace KafkaQuiz.EndToEnd.Archives;

/// <summary>What the header of a macOS program or library says about its code for one processor.</summary>
internal sealed record MachOImage(int CpuType, int OldestMacOs, IReadOnlyList<string> LinkedLibraries, bool IsSigned)
{
    private const uint UniversalMagic = 0xCAFEBABE;
    private const int UniversalHeaderLength = 8;
    private const int UniversalEntryLength = 20;
    private const int HeaderLength = 32;

    private const int LoadLibraryCommand = 0x0C;
    private const int CodeSignatureCommand = 0x1D;
    private const int MinimumVersionCommand = 0x24;
    private const int BuildVersionCommand = 0x32;

    /// <summary>A universal file has several images, any other has one.</summary>
    public static IReadOnlyList<MachOImage> ReadAll(string path)
    {
        byte[] file = File.ReadAllBytes(path);
        if (BinaryPrimitives.ReadUInt32BigEndian(file) != UniversalMagic) return [Read(file)];

        var images = new List<MachOImage>();
        for (int index = 0; index < BinaryPrimitives.ReadInt32BigEndian(file.AsSpan(4)); index++)
        {
            var entry = file.AsSpan(UniversalHeaderLength + (index * UniversalEntryLength));
            images.Add(Read(file.AsSpan(BinaryPrimitives.ReadInt32BigEndian(entry[8..]))));
        }

        return images;
    }

    private static MachOImage Read(ReadOnlySpan<byte> image)
    {
        var libraries = new List<string>();
        int oldestMacOs = 0;
        bool isSigned = false;
        var command = image[HeaderLength..];
        for (int remaining = ReadNumber(image, 16); remaining > 0; remaining--)
        {
            switch (ReadNumber(command, 0))
            {
                case LoadLibraryCommand:
                    var name = command[ReadNumber(command, 8)..];
                    libraries.Add(Encoding.UTF8.GetString(name[..name.IndexOf((byte)0)]));
                    break;
                case CodeSignatureCommand:
                    isSigned = true;
                    break;
                // The upper half of a version is its major number.
                case MinimumVersionCommand:
                    oldestMacOs = ReadNumber(command, 8) >> 16;
                    break;
                case BuildVersionCommand:
                    oldestMacOs = ReadNumber(command, 12) >> 16;
                    break;
            }

            command = command[ReadNumber(command, 4)..];
        }

        return new(ReadNumber(image, 4), oldestMacOs, libraries, isSigned);
    }

    private static int ReadNumber(ReadOnlySpan<byte> bytes, int offset) => BinaryPrimitives.ReadInt32LittleEndian(bytes[offset..]);
}
