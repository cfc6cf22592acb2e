using System.Text.RegularExpressions;

namespace KafkaQuiz.Exchange.Importing.Documents;

/// <summary>The text of a Word, Hangul or PDF document, as it would be pasted.</summary>
/// <param name="Text">With its automatic numbers, and with <see cref="Picture"/> in the place of what is no text.</param>
/// <param name="ScannedPages">The pages that have only an image.</param>
internal sealed partial record DocumentText(string Text, IReadOnlyList<int> ScannedPages)
{
    public const string Picture = "⟦그림 picture⟧";

    public static ImportException Damaged() => new("문서가 손상되었거나 암호가 걸려 있습니다.", "The document is damaged or is password-protected.");

    public static ImportException TooLarge() => new("문서의 내용이 너무 많습니다. 파일을 나눠 주세요.", "The document has too much content. Split it.");

    /// <summary>Passes the text to a reader, and adds to its items what the document had and the text does not.</summary>
    public SourceFile ReadWith(Func<string, SourceFile> read)
    {
        if (!Text.Replace(Picture, "", StringComparison.Ordinal).Any(char.IsLetter))
        {
            throw new ImportException(
                "문서에 읽을 수 있는 텍스트가 없습니다. 스캔한 문서라면 원본 파일을 올리거나 문자 인식(OCR)을 먼저 해 주세요.",
                "The document has no readable text. If it is a scan, upload the original file or run text recognition (OCR) first.");
        }

        var file = read(Text);
        return file with { Items = file.Items.Select(WithLosses).Concat(ScannedPages.Select(ReportScan)), ExtractedText = Text };
    }

    private static SourceItem ReportScan(int page) => new(new($"{page}쪽", $"page {page}"), _ => throw new ImportException(
        "스캔한 이미지만 있는 페이지여서 읽지 못했습니다.", "This page is a scan or a picture, and was not read."));

    private static SourceItem WithLosses(SourceItem item)
    {
        return item with { Build = Build };

        void Build(QuestionBuilder builder)
        {
            item.Build(builder);
            if (item.Lines.Any(line => line.Parts.HasFlag(QuestionParts.Stem) && Formatting().IsMatch(line.Text)))
                builder.Doubt(Doubts.RefersToFormatting);
            var withPicture = item.Lines.Where(line => line.Text.Contains(Picture, StringComparison.Ordinal)).ToList();
            if (withPicture.Count > 0)
                builder.Lose("문서의 그림이나 수식은 가져오지 못했습니다.", "A picture or a formula of the document is lost.");
            builder.IsIncomplete |= withPicture.Exists(line => line.Parts != QuestionParts.Explanation);
        }
    }

    [GeneratedRegex(@"밑줄|굵은 글|굵게 표시|\b(underlined|highlighted|in bold|in italics)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Formatting();
}
