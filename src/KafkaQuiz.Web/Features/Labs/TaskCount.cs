namespace KafkaQuiz.Web.Features.Labs;

/// <summary>Says how many tasks of a lab are done.</summary>
internal static class TaskCount
{
    /// <summary>Counted with 개, because "1단계 완료" says that the first task is done, whichever it is.</summary>
    public static string Describe(int done, int total) => T($"단계 {total}개 중 {done}개 완료", $"{done} of {total} tasks done");
}
