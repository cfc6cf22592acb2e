using System.Globalization;
using System.Text;
using KafkaQuiz.Content.Korean;
using KafkaQuiz.Data.Accounts;

namespace KafkaQuiz.Web.Features.Accounts;

/// <summary>A name as typed into a form, of a person, a token or a passkey. It is shown beside those of others and must be told apart from them.</summary>
internal static class DisplayName
{
    /// <summary>Letters and signs by their category, and yet nothing to see: fillers of Hangul syllables, the empty Braille cell.</summary>
    private static readonly int[] blanks = [0x115F, 0x1160, 0x2800, 0x3164, 0xFFA0];

    /// <param name="typed">As it was typed.</param>
    /// <param name="fault">What is wrong and what to do; empty for a name.</param>
    /// <param name="maxLength">Of a name that may be longer than a person's.</param>
    /// <returns>The name without surrounding blanks and invisible characters, composed (NFC), or null.</returns>
    public static string? Read(string? typed, out string fault, int maxLength = User.DisplayNameMaxLength)
    {
        var name = Visible.Text(typed ?? "").Trim();
        var runes = name.EnumerateRunes().ToList();
        if (runes.FirstOrDefault(TurnsText) is { Value: not 0 } turning)
        {
            fault = T(
                $"글자의 방향을 바꾸는 보이지 않는 문자(U+{turning.Value:X4})가 들어 있습니다. 이름을 직접 입력해 주세요.",
                $"The name contains an invisible character that changes the text direction (U+{turning.Value:X4}). Type the name manually.");
        }
        else if (runes.Any(IsForbidden))
        {
            fault = T("줄바꿈 같은 제어 문자는 이름에 쓸 수 없습니다.", "A name cannot contain line breaks or other control characters.");
        }
        else if (!runes.Any(IsSeen))
        {
            fault = name.Length == 0 && string.IsNullOrWhiteSpace(typed)
                ? T("이름을 입력해 주세요.", "Enter a name.")
                : T("보이지 않는 문자로만 된 이름입니다. 보이는 글자를 하나 이상 입력해 주세요.", "This name contains only invisible characters. Enter at least one visible character.");
        }
        else if (ResidentNumber.IsIn(name))
        {
            fault = Remark.ResidentNumberFault;
        }
        else
        {
            fault = name.Length > maxLength
                ? T($"이름이 너무 깁니다. {maxLength}자 이내로 입력해 주세요.", $"Too long: a name can have up to {maxLength} characters.")
                : "";
        }

        return fault.Length == 0 ? name : null;
    }

    /// <summary>Embeddings, overrides and isolates (Unicode Standard Annex 9).</summary>
    private static bool TurnsText(Rune rune) => rune.Value is (>= 0x202A and <= 0x202E) or (>= 0x2066 and <= 0x2069);

    // The replacement character stands where half a surrogate pair stood.
    private static bool IsForbidden(Rune rune) => rune == Rune.ReplacementChar
        || Rune.GetUnicodeCategory(rune) is UnicodeCategory.Control or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;

    private static bool IsSeen(Rune rune) => !blanks.Contains(rune.Value)
        && (Rune.IsLetterOrDigit(rune) || Rune.IsNumber(rune) || Rune.IsPunctuation(rune) || Rune.IsSymbol(rune));
}
