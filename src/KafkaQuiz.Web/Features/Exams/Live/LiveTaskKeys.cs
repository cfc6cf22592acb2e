namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>Names the column of a lab's task. Two labs of one exam may have the same task ids, so there it is <c>lab/task</c>.</summary>
internal static class LiveTaskKeys
{
    public static string Format(Assignment assignment, string lab, string task) => assignment.HasSeveralParts() ? $"{lab}/{task}" : task;

    public static (string Lab, string Task) Parse(Assignment assignment, string key) =>
        key.Split('/', 2) is [var lab, var task] ? (lab, task) : (assignment.Scope, key);
}
