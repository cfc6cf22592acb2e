using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Protocol.Acls;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>Opening every topic to everybody, or deleting every ACL, grants or revokes any access without the work that a task asks for.</summary>
internal static class SweepingChanges
{
    /// <summary>Whether the task depends on access, and the cluster is in such a state since the lab's start.</summary>
    public static bool Affect(LabTask task, Scene scene)
    {
        if (scene.Now.Security?.Value?.Acls is not { } now || scene.Baseline?.Security?.Value?.Acls is not { } before) return false;
        bool isSwept = (before.Count > 1 && now.Count == 0) || now.Except(before).Any(OpensEveryTopic);
        return isSwept && task.Check.Everything().Any(DependsOnAccess);
    }

    private static bool DependsOnAccess(Check check) => check is Access or RecordsSent { User: not null } or GroupRead { User: not null };

    private static bool OpensEveryTopic(Acl acl) =>
        acl is { Type: AclResourceType.Topic, Name: Acl.Wildcard, Principal: "User:*", Permission: AclPermissionType.Allow };
}
