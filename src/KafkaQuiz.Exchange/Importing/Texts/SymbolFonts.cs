namespace KafkaQuiz.Exchange.Importing.Texts;

/// <summary>Fonts that draw other signs in the place of Latin letters: in the font Symbol, the stored <c>m</c> is printed as μ.</summary>
internal static class SymbolFonts
{
    // Word also stores the characters of such fonts at this offset, in the private use area.
    private const int PrivateOffset = 0xF000;
    private const char Unknown = '\uFFFD';

    // The font Symbol from 0x20 and from 0xA0. The pieces of large brackets and roots have no character.
    private const string LowerHalf = " !∀#∃%&∋()*+,-./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_\uFFFDαβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}∼";
    private const string UpperHalf = "€ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…\uFFFD\uFFFD↵ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓◊⟨®©™∑";

    private static readonly string[] pictorial = ["Wingdings", "Wingdings 2", "Wingdings 3", "Webdings", "MT Extra", "ZapfDingbats"];

    public static bool IsSymbol(string font) => font.Equals("Symbol", StringComparison.OrdinalIgnoreCase);

    /// <summary>The text as it is printed in a font. What Unicode has no character for becomes one of the private use area.</summary>
    public static string Decode(string text, string font)
    {
        bool isPictorial = pictorial.Contains(font, StringComparer.OrdinalIgnoreCase);
        return isPictorial || IsSymbol(font) ? string.Concat(text.Select(letter => Decode(letter, font))) : text;
    }

    private static char Decode(char letter, string font)
    {
        int code = letter >= PrivateOffset ? letter - PrivateOffset : letter;
        if (code > byte.MaxValue || char.IsWhiteSpace(letter)) return letter;
        if (code == ' ') return ' ';
        char printed = IsSymbol(font) ? FindSymbol(code) : FindPictogram(code, font);
        return printed == Unknown ? (char)(PrivateOffset + code) : printed;
    }

    private static char FindSymbol(int code)
    {
        var (table, index) = code < 0xA0 ? (LowerHalf, code - 0x20) : (UpperHalf, code - 0xA0);
        return index >= 0 && index < table.Length ? table[index] : Unknown;
    }

    // AutoCorrect turns --> and ==> into these arrows.
    private static char FindPictogram(int code, string font) => font == "Wingdings" && code is 0xE0 or 0xE8 ? '→' : Unknown;
}
