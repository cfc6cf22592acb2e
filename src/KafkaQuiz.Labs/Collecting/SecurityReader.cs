namespace KafkaQuiz.Labs.Collecting;

/// <summary>Reads a practice cluster's users and ACLs. The protocol would tell neither the super users nor who has logged in.</summary>
internal static class SecurityReader
{
    public static async Task<Reading<SecuritySeen>?> ReadAsync(Collection look)
    {
        if (!look.Needs.Security) return null;
        var source = new Source("Security", look.Links.Target.BootstrapServers, look.Now);
        if (look.Links.Target.Access is not { } access) return new(source, null, new NotGradable(NotGradableCause.NoJournal));

        var seen = await access.ReadSecurityAsync(look.Needs.Lab?.Users ?? []).WaitAsync(look.Cancel);
        return new(source, seen, seen is null ? new NotGradable(NotGradableCause.NothingRuns) : null);
    }
}
