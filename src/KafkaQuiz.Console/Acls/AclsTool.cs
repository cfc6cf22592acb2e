using KafkaQuiz.Console.Cluster;
using KafkaQuiz.Console.Shell;
using KafkaQuiz.Protocol.Acls;

namespace KafkaQuiz.Console.Acls;

/// <summary>kafka-acls: lists, adds and removes ACLs.</summary>
internal sealed class AclsTool : Tool
{
    /// <summary>Each resource is a request of its own.</summary>
    private const int MaxArguments = 200;

    public override string Name => "kafka-acls";

    public override async Task<int> RunAsync(ToolContext context, CancellationToken cancel)
    {
        try
        {
            var options = AclsOptions.Parse(context);
            if (context.Arguments.Count > MaxArguments)
                throw ShellFault.Refused($"인자는 {MaxArguments}개까지 쓸 수 있습니다.", $"You can give at most {MaxArguments} arguments.");

            string? controllers = options.Set.ValueOf("bootstrap-controller");
            string servers = controllers ?? options.Set.ValueOf("bootstrap-server")!;
            var properties = context.Properties(options.Set.ValueOf("command-config"));
            await using var client =
                ClusterClient.Create(context, servers, properties, "adminclient-1", "AdminClient", controllers is not null);
            if (options.Set.Has("add"))
                await AddAsync(context, client, options, cancel);
            else if (options.Set.Has("remove"))
                await RemoveAsync(context, client, options, cancel);
            else
                await ListAsync(context, client, options, cancel);
            return 0;
        }
        catch (JavaException e)
        {
            context.Line("Error while executing ACL command: " + e.MessageText);
            context.Line(e.Trace());
            return 1;
        }
    }

    private static async Task AddAsync(ToolContext context, ClusterClient client, AclsOptions options, CancellationToken cancel)
    {
        options.Require(
            options.Pattern is AclPatternType.Literal or AclPatternType.Prefixed,
            $"A '--resource-pattern-type' value of '{AclText.Of(options.Pattern)}' is not valid when adding acls.");
        var changes = options.ListChanges();
        options.Require(
            changes.TrueForAll(change => change.Entries.Count > 0),
            "You must specify one of: --allow-principal, --deny-principal when trying to add ACLs.");

        foreach (var (resource, entries) in changes)
        {
            await context.YieldAsync(cancel);
            var existing = (await AclCalls.DescribeAsync(client, resource, cancel)).Select(acl => acl.Entry).ToHashSet();
            foreach (var entry in entries.Where(existing.Contains))
                context.Line($"Acl (pattern={resource}, entry={entry}) already exists.");

            var added = entries.FindAll(entry => !existing.Contains(entry));
            if (added.Count == 0)
                continue;
            context.Line($"Adding ACLs for resource `{resource}`: \n {AclText.Of(added)}");
            await AclCalls.CreateAsync(client, resource, added, cancel);
        }
    }

    private static async Task RemoveAsync(ToolContext context, ClusterClient client, AclsOptions options, CancellationToken cancel)
    {
        foreach (var (filter, entries) in options.ListChanges())
        {
            await context.YieldAsync(cancel);
            string question = entries.Count == 0
                ? $"Are you sure you want to delete all ACLs for resource filter `{filter}`? (y/n)"
                : $"Are you sure you want to remove ACLs: \n {AclText.Of(entries)} from resource filter `{filter}`? (y/n)";
            if (options.Set.Has("force") || await ConfirmAsync(context, question, cancel))
                await AclCalls.DeleteAsync(client, filter, entries, cancel);
        }
    }

    private static async Task<bool> ConfirmAsync(ToolContext context, string question, CancellationToken cancel)
    {
        context.Line(question);

        // Kafka's tool reads the answer from the terminal itself, and fails without one.
        if (!context.Interactive)
        {
            throw ShellFault.Refused(
                "확인을 받을 터미널이 없어 삭제하지 않았습니다. 파이프나 스크립트에서는 --force를 쓰세요.",
                "Nothing was removed, because there is no terminal to ask. Use --force in a pipe or a script.");
        }

        return await context.Input.WaitToReadAsync(cancel)
            && context.Input.TryRead(out string? answer)
            && answer.Equals("y", StringComparison.OrdinalIgnoreCase);
    }

    private static async Task ListAsync(ToolContext context, ClusterClient client, AclsOptions options, CancellationToken cancel)
    {
        var filters = options.ListResources();
        var principals = options.ListPrincipals("principal");
        HashSet<(ResourcePattern Resource, AclEntry Entry)> acls = [];
        foreach (var filter in filters.DefaultIfEmpty())
            acls.UnionWith(await AclCalls.DescribeAsync(client, filter, cancel));

        foreach (string? principal in principals.DefaultIfEmpty())
        {
            if (principal is not null)
                context.Line($"ACLs for principal `{principal}`");
            var shown = acls.Where(acl => principal is null || acl.Entry.Principal == principal);
            foreach (var resource in shown.GroupBy(acl => acl.Resource, acl => acl.Entry))
            {
                await context.YieldAsync(cancel);
                context.Line($"Current ACLs for resource `{resource.Key}`:\n{AclText.Of(resource)}");
            }
        }
    }
}
