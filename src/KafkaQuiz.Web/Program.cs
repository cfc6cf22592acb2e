using KafkaQuiz.Operations;
using KafkaQuiz.Web;
using KafkaQuiz.Web.Features.Admin.Demo;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Programs;
using KafkaQuiz.Web.Platform.Host.Keys;
using KafkaQuiz.Web.Platform.Host.Launching;
using KafkaQuiz.Web.Platform.Host.Paths;
using KafkaQuiz.Web.Platform.Uploads;

if (args is [.., ReaderProgram.Option, var processorTime]) return await ReaderProgram.RunAsync(processorTime);

if (args.Contains("--help"))
{
    Console.Write(SettingsHelp.Text(args));
    return 0;
}

if (args.Contains("--version"))
{
    Console.WriteLine(ProductVersion.Text);
    DataFormat.Print();
    return 0;
}

if (DemoOptions.IsRequested(args)) return await DemoProgram.RunAsync(args, ServeAsync);

if (args is [Launcher.Command, .. var launcherOptions]) return await Launcher.RunAsync(launcherOptions, ServeAsync);

var builder = SiteSetup.CreateBuilder(args);
if (SettingsReader.ReadOrReport(builder.Configuration, args) is not { } settings) return 2;
return await ServeAsync(builder.BuildSite(settings), settings);

static async Task<int> ServeAsync(WebApplication app, Settings settings)
{
    if (!await app.TryAsync(settings, app.Services.GetRequiredService<DataFolderLock>().TakeAsync)) return StartFaults.ExitCode;

    var course = app.ReadCourseAsync();
    // One core makes the database ready while the other maps what is served.
    var database = Task.Run(async () =>
    {
        await app.MigrateDatabaseAsync();
        app.ReadKeys();
    });

    app.UseSite(settings);
    app.WarnOfAmbiguousSitePath(settings);
    if (!app.Services.GetRequiredService<BrowserLibraries>().AreBuilt) Console.Error.WriteLine(BrowserLibraries.MissingNotice);
    if (!await app.TryAsync(settings, () => database)) return StartFaults.ExitCode;
    if (!app.CheckCourse(await course)) return 3;

    var benches = app.Services.GetRequiredService<PracticeBenches>();
    if (!await app.TryAsync(settings, () => app.StartAsync())) return StartFaults.ExitCode;
    // Running requests may take longer to finish than the five seconds that Windows allows a closed window.
    app.Lifetime.ApplicationStopping.Register(() => _ = benches.SaveAllAsync());
    await app.WaitForShutdownAsync();
    await app.DisposeAsync();
    return benches.HasLostWork ? PracticeBenches.UnsavedExitCode : 0;
}
