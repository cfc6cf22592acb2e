namespace KafkaQuiz.Web;

/// <summary>
/// Only a quick build compiles this file (Generators.targets). Being in the root namespace, its methods take the place of ASP.NET Core's
/// in every feature, so that the server starts without compiling its endpoints.
/// </summary>
internal static class QuickBuildRoutes
{
    public static RouteHandlerBuilder MapGet(this IEndpointRouteBuilder routes, string pattern, Delegate handler) =>
        LazyHandlers.Map(routes, HttpMethods.Get, pattern, handler);

    public static RouteHandlerBuilder MapPost(this IEndpointRouteBuilder routes, string pattern, Delegate handler) =>
        LazyHandlers.Map(routes, HttpMethods.Post, pattern, handler);

    public static RouteHandlerBuilder MapPut(this IEndpointRouteBuilder routes, string pattern, Delegate handler) =>
        LazyHandlers.Map(routes, HttpMethods.Put, pattern, handler);

    public static RouteHandlerBuilder MapDelete(this IEndpointRouteBuilder routes, string pattern, Delegate handler) =>
        LazyHandlers.Map(routes, HttpMethods.Delete, pattern, handler);

    // Without these overloads, a handler that takes only the HttpContext would be bound differently than in other builds.
    public static IEndpointConventionBuilder MapGet(this IEndpointRouteBuilder routes, string pattern, RequestDelegate handler) =>
        EndpointRouteBuilderExtensions.MapGet(routes, pattern, handler);

    public static IEndpointConventionBuilder MapPost(this IEndpointRouteBuilder routes, string pattern, RequestDelegate handler) =>
        EndpointRouteBuilderExtensions.MapPost(routes, pattern, handler);

    public static IEndpointConventionBuilder MapPut(this IEndpointRouteBuilder routes, string pattern, RequestDelegate handler) =>
        EndpointRouteBuilderExtensions.MapPut(routes, pattern, handler);

    public static IEndpointConventionBuilder MapDelete(this IEndpointRouteBuilder routes, string pattern, RequestDelegate handler) =>
        EndpointRouteBuilderExtensions.MapDelete(routes, pattern, handler);
}
