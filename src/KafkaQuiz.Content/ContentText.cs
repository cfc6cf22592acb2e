using KafkaQuiz.Content.Faults;

namespace KafkaQuiz.Content;

/// <summary>Reads the text of a content file in the encodings of <see cref="SavedText"/>.</summary>
internal static class ContentText
{
    /// <summary>The text, or null with a fault that says in which encodings it was looked for.</summary>
    public static string? Read(byte[] bytes, FaultList faults)
    {
        string? text = SavedText.Read(bytes, out bool fromCodePage);
        if (text is null)
        {
            faults.Add(FaultSeverity.Error, 1, 1, "bad-encoding", new("파일의 인코딩을 알 수 없습니다. UTF-8도, BOM이 있는 UTF-16도, CP949도 아닙니다.", "The file's encoding is not recognised: it is not UTF-8, UTF-16 with a byte-order mark, or CP949."),
                new("편집기에서 UTF-8로 저장하세요.", "Save it as UTF-8."));
        }
        else if (fromCodePage)
        {
            faults.Add(FaultSeverity.Warning, 1, 1, "not-utf-8", new("UTF-8이 아니라 CP949(EUC-KR)로 저장된 파일이라 그렇게 읽었습니다.", "This file is encoded in CP949 (EUC-KR) instead of UTF-8, and was read as CP949."),
                new("편집기에서 UTF-8로 다시 저장하세요.", "Save it as UTF-8."));
        }

        // Content hashes must not depend on the line ends that an editor or git on Windows gave a file.
        return text?.Replace("\r\n", "\n", StringComparison.Ordinal);
    }
}
