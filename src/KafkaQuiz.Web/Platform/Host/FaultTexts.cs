using Microsoft.AspNetCore.Diagnostics;

namespace KafkaQuiz.Web.Platform.Host;

/// <summary>What a status code means to the reader, and what to do about it.</summary>
internal static class FaultTexts
{
    public static string Title(int status) => status switch
    {
        400 => T("잘못된 요청입니다", "Invalid request"),
        401 => T("로그인이 필요합니다", "Sign in first"),
        403 => T("접근 권한이 없습니다", "Access denied"),
        404 => T("페이지를 찾을 수 없습니다", "Not found"),
        405 => T("허용되지 않는 요청 방식입니다", "Method not allowed"),
        409 => T("그사이 내용이 바뀌었습니다", "This has changed in the meantime"),
        413 => T("요청 크기가 너무 큽니다", "Request too large"),
        415 => T("지원하지 않는 형식입니다", "Unsupported format"),
        429 => T("요청이 너무 많습니다", "Too many requests"),
        503 => T("잠시 이용할 수 없습니다", "Temporarily unavailable"),
        507 => T("서버의 디스크가 가득 찼습니다", "The server's disk is full"),
        _ => status >= 500
            ? T("서버에 문제가 생겼습니다", "Something went wrong on the server")
            : T("요청을 처리할 수 없습니다", "The request cannot be processed"),
    };

    /// <summary>Like the other overload, but it names an endpoint's size limit, and never tells a program to reload a page.</summary>
    public static string WhatToDo(HttpContext http, int status, bool sent)
    {
        if (http.Request.Path.StartsWithSegments("/api") && AdviceForPrograms(status) is { } advice) return advice;
        if (status != StatusCodes.Status413PayloadTooLarge) return WhatToDo(status, sent);
        var endpoint = http.GetEndpoint() ?? http.Features.Get<IExceptionHandlerFeature>()?.Endpoint;
        var limit = endpoint?.Metadata.GetMetadata<BodyLimit>();
        return TooLarge(limit?.MaxFileBytes ?? limit?.MaxRequestBodySize ?? BodyLimit.DefaultBytes);
    }

    public static string TooLarge(long maxBytes)
    {
        double megabytes = maxBytes / 1024d / 1024;
        return T($"{megabytes:0.#}MB까지 보낼 수 있습니다. 크기를 줄여서 다시 보내세요.", $"The limit is {megabytes:0.#} MB. Make it smaller and send it again.");
    }

    /// <param name="status">Of the answer.</param>
    /// <param name="sent">Whether the request had something to save.</param>
    public static string WhatToDo(int status, bool sent) => status switch
    {
        400 => T(
            "이전 화면으로 돌아가 새로 고친 뒤 다시 시도하세요. 오래 열어 둔 화면이라면 보안 토큰이 만료되었을 수 있습니다.",
            "Go back, reload the page and try again. If the page was open for a long time, its security token may have expired."),
        401 => T("로그인한 뒤 다시 시도하세요.", "Sign in and try again."),
        403 => T("필요한 권한은 관리자에게 요청하세요.", "Ask an administrator for access."),
        404 => T("주소를 확인하거나 처음 화면에서 찾아보세요.", "Check the address, or start from the home page."),
        409 => T("화면을 새로 고쳐 지금 내용을 확인한 뒤 다시 시도하세요.", "Reload the page to see the current state, then try again."),
        429 => T("잠시 기다린 뒤 다시 시도하세요.", "Wait a moment and try again."),
        503 => sent
            ? T("방금 보낸 내용은 저장되지 않았습니다. 잠시 뒤에 이전 화면으로 돌아가 다시 보내세요.", "What you just sent was not saved. Go back in a moment and send it again.")
            : T("잠시 뒤에 다시 시도하세요.", "Try again in a moment."),
        507 => sent
            ? T("디스크 공간이 없어 방금 보낸 내용을 저장하지 못했습니다. 관리자에게 알리고, 공간이 생기면 이전 화면으로 돌아가 다시 보내세요. 그 전에 저장된 답은 그대로 있습니다.",
                "What you just sent was not saved because there is no disk space left. Tell the administrator, then go back and send it again once space has been freed. Answers saved earlier are safe.")
            : T("관리자에게 알려 주세요. 디스크 공간이 생기면 다시 열 수 있습니다.", "Tell the administrator. This page will work again once disk space has been freed."),
        _ when status >= 500 && sent => T(
            "방금 보낸 내용은 저장되지 않았을 수 있습니다. 이전 화면을 새로 고쳐 확인하고 다시 보내세요. 다시 시도해도 같으면 아래 번호를 관리자에게 알려 주세요.",
            "What you just sent may not have been saved. Go back and reload the page to check, then send it again. If it happens again, give the administrator the error number below."),
        _ => status >= 500
            ? T("저장된 답은 그대로 있습니다. 다시 시도해도 같으면 아래 번호를 관리자에게 알려 주세요.",
                "Your saved answers are safe. If it happens again, give the administrator the error number below.")
            : T("입력한 내용을 확인하고 다시 시도하세요.", "Check your input and try again."),
    };

    private static string? AdviceForPrograms(int status) => status switch
    {
        400 => T("요청을 읽을 수 없습니다. API 레퍼런스와 비교해 보세요.", "The request could not be read. Compare it with the API reference."),
        415 => T("본문을 JSON으로 보내고 Content-Type: application/json 헤더를 지정하세요.", "Send the body as JSON, with Content-Type: application/json."),
        _ => null,
    };
}
