using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Privacy;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Lti.DeepLinking;
using KafkaQuiz.Web.Features.Lti.Embedding;
using KafkaQuiz.Web.Features.Lti.Launching;
using KafkaQuiz.Web.Features.Lti.Launching.Pages;
using KafkaQuiz.Web.Features.Lti.Registering;
using KafkaQuiz.Web.Features.Lti.Registering.Pages;
using KafkaQuiz.Web.Platform.Layout;

namespace KafkaQuiz.Web.Features.Lti;

/// <summary>LTI 1.3: this site as a tool inside an LMS.</summary>
internal static class LtiSetup
{
    public static void AddLti(this IServiceCollection services)
    {
        services.AddSingletonFrom((TimeProvider time) => new PlatformHttp(PlatformHttp.CreateHandler(), time));
        services.AddSingleton<LtiLog>().AddScoped<ToolKeys>();
        services.AddSingleton<SealedValues>().AddScoped<Nonces>().AddHostedService<ExpiredLtiRows>();
        services.AddScoped<ManageRegistrations>().AddScoped<DynamicRegistration>().AddScoped<Diagnostics>().AddScoped<RegistrationPages>();
        services.AddSingleton<PlatformKeys>().AddScoped<BeginLaunch>().AddScoped<ValidateLaunch>().AddScoped<PendingLaunches>();
        services.AddScoped<LaunchSteps>().AddScoped<LaunchRefusals>().AddScoped<LaunchAccounts>().AddScoped<LinkCourse>();
        services.AddScoped<EnrolFromLaunch>().AddScoped<RecordServices>().AddScoped<PickContent>().AddScoped<ContentPicker>();
        services.AddScoped<AssignmentOrigins>().AddScoped<IClassCopyListener, AssignmentOrigins>();
        services.AddScoped<IPersonalData, LmsDataOfUser>();
        services.AddScoped<NewWindow>().AddSingleton<WindowTickets>();
        services.AddPagePart<SiteLayout, NewWindowButton>().AddPagePart<PrivacyPage, LmsNotice>();
    }

    public static void MapLtiPages(this IEndpointRouteBuilder site)
    {
        KeySetEndpoint.Map(site);
        RegistrationPages.Map(site);
        LaunchEndpoints.Map(site);
        LaunchSteps.Map(site);
        NewWindow.Map(site);
    }

    public static void MapLtiApi(this IEndpointRouteBuilder api)
    {
        RegistrationApi.Map(api);
    }
}
