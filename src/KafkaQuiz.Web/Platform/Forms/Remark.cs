using KafkaQuiz.Content;
using KafkaQuiz.Content.Korean;

namespace KafkaQuiz.Web.Platform.Forms;

/// <summary>What people write to each other in forms: a reason, a comment, a message. It may have several lines, is kept as it looks, and is measured as it is kept.</summary>
internal static class Remark
{
    /// <summary>Why a text about a person is refused that holds a <see cref="ResidentNumber"/>.</summary>
    public static string ResidentNumberFault => T(
        "주민등록번호로 보이는 숫자가 들어 있습니다. 법에 따라 저장하지 않으니 지우고 다시 보내세요.",
        "This seems to contain a resident registration number, which the law forbids us to store. Remove it and send again.");

    /// <returns>The text composed (NFC), without invisible characters and the space around it; empty where there is nothing to see.</returns>
    public static string Read(string? typed)
    {
        var text = string.Concat(Visible.Text(typed ?? "").ReplaceLineEndings("\n").Where(letter => letter is '\n' or '\t' || !char.IsControl(letter))).Trim();
        return string.IsNullOrWhiteSpace(TypedText.Visible(text)) ? "" : text;
    }

    /// <param name="text">As <see cref="Read"/> gave it.</param>
    /// <param name="most">Characters that are kept.</param>
    /// <returns>Why it is refused and what to do, or null.</returns>
    public static string? Fault(string text, int most) =>
        text.Length > most ? T($"{most}자까지 입력할 수 있습니다(현재 {text.Length}자).", $"The limit is {most} characters, but this has {text.Length}.")
        : ResidentNumber.IsIn(text) ? ResidentNumberFault
        : null;
}
