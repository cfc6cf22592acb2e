using KafkaQuiz.Labs.Programs;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>Reads the latest run of a programming lab, which only a practice cluster records.</summary>
internal static class ProgramRunReader
{
    public static async Task<Reading<ProgramRun>?> ReadAsync(Collection look)
    {
        if (!look.Needs.Program) return null;
        var source = new Source("History", look.Links.Target.BootstrapServers, look.Now);
        return look.Links.Target.Program is { } read
            ? new Reading<ProgramRun>(source, await read().WaitAsync(look.Cancel))
            : new Reading<ProgramRun>(source, null, new NotGradable(NotGradableCause.NoJournal));
    }
}
