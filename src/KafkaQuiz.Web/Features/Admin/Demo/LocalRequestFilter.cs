namespace KafkaQuiz.Web.Features.Admin.Demo;

/// <summary>Refuses every request that a browser on this machine did not send directly.</summary>
internal sealed class LocalRequestFilter : IStartupFilter
{
    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
    {
        app.Use((http, proceed) => IsLocal(http) ? proceed(http) : RefuseAsync(http));
        next(app);
    };

    public static bool IsLocal(HttpContext http) => http.Connection.RemoteIpAddress is not null && !LocalRequest.IsFromOutside(http);

    private static Task RefuseAsync(HttpContext http)
    {
        http.Response.StatusCode = StatusCodes.Status403Forbidden;
        http.Response.ContentType = "text/plain; charset=utf-8";
        return http.Response.WriteAsync(
            "데모는 실행 중인 컴퓨터에서 프록시 없이 localhost로만 열 수 있습니다.\n"
            + "Open the demo at localhost on the machine where it runs, without a proxy.\n",
            http.RequestAborted);
    }
}
