using System.Text.Json;

namespace KafkaQuiz.Web.Platform.Api.Input;

/// <summary>Tells the author of a program what a field or a query parameter takes.</summary>
internal static class InputTexts
{
    public static string ExpectedObject => T("JSON 객체여야 합니다.", "Must be a JSON object.");

    public static string ExpectedArray => T("배열이어야 합니다.", "Must be an array.");

    public static string NoBodyTaken => T("이 API는 요청 본문을 받지 않습니다.", "This operation takes no request body.");

    public static string Expected(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (type.IsEnum) return OneOf(Enum.GetValues(type).Cast<Enum>().Select(member => member.ToString("D")));
        if (type == typeof(string)) return T("문자열이어야 합니다. 큰따옴표로 감싸세요.", "Must be a string, in double quotes.");
        if (type == typeof(bool)) return T("true 또는 false여야 합니다.", "Must be true or false.");
        if (type == typeof(int)) return T("32비트 정수여야 합니다.", "Must be a 32-bit integer.");
        if (type == typeof(long)) return T("64비트 정수여야 합니다.", "Must be a 64-bit integer.");
        if (type == typeof(decimal) || type == typeof(double)) return T("숫자여야 합니다.", "Must be a number.");
        if (type == typeof(Guid)) return T("UUID여야 합니다.", "Must be a UUID.");
        if (type == typeof(DateOnly)) return T("2027-03-02 형식의 날짜여야 합니다.", "Must be a date such as 2027-03-02.");
        if (type == typeof(DateTimeOffset))
            return T("2027-03-02T09:00:00Z 형식의 시각이어야 합니다.", "Must be a time such as 2027-03-02T09:00:00Z.");
        return T("타입이 맞지 않습니다. API 레퍼런스를 확인하세요.", "Has the wrong type. See the API reference.");
    }

    public static string ExpectedTextOr(IReadOnlyList<string> numericFields) => T(
        $"문자열이어야 합니다. 숫자는 {string.Join(" 또는 ", numericFields)} 필드로 보내세요.",
        $"Must be a string. Send a number as {string.Join(" or ", numericFields)}.");

    public static string OneOf(IEnumerable<string> values)
    {
        string list = string.Join(", ", values.Where(value => value.Length > 0));
        return T($"다음 중 하나여야 합니다: {list}.", $"Must be one of: {list}.");
    }

    public static string Overridden(string field) =>
        T($"{field} 필드와 함께 보내면 적용되지 않습니다. 하나만 보내세요.", $"Has no effect together with {field}. Send only one of them.");

    public static string UnknownField(IEnumerable<string> known)
    {
        string list = string.Join(", ", known);
        return T($"알 수 없는 필드입니다. 사용할 수 있는 필드: {list}.", $"Unknown field. The fields are: {list}.");
    }

    public static string UnknownParameter(IEnumerable<string> known)
    {
        string list = string.Join(", ", known);
        return list.Length == 0
            ? T("이 API는 쿼리 파라미터를 받지 않습니다.", "This operation takes no query parameters.")
            : T($"알 수 없는 쿼리 파라미터입니다. 사용할 수 있는 파라미터: {list}.", $"Unknown query parameter. The parameters are: {list}.");
    }

    public static string MalformedJson(JsonException? error) => error is { LineNumber: { } line, BytePositionInLine: { } position }
        ? T($"올바른 JSON이 아닙니다({line + 1}번째 줄, {position + 1}번째 바이트).", $"Is not valid JSON (line {line + 1}, byte {position + 1}).")
        : T("UTF-8로 인코딩한 올바른 JSON이 아닙니다.", "Is not valid JSON in UTF-8.");
}
