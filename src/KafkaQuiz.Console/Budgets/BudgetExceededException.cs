namespace KafkaQuiz.Console.Budgets;

/// <summary>Ends a whole command line or job, unlike a <see cref="Shell.ShellFault"/>, after which a loop would go on.</summary>
internal sealed class BudgetExceededException(string korean, string english) : Exception(english)
{
    public string Korean => korean;

    public static BudgetExceededException ForMemory(long limit) => new(
        $"터미널의 메모리 한도 {limit >> 20} MiB를 넘어 명령을 멈췄습니다. 크기나 개수를 줄이세요.",
        $"Stopped: your terminals reached their memory limit of {limit >> 20} MiB. Use smaller sizes or counts.");

    public static BudgetExceededException ForServerMemory() => new(
        "지금은 서버의 메모리가 부족해 명령을 멈췄습니다. 크기나 개수를 줄이거나 잠시 후 다시 시도하세요.",
        "Stopped: the server is short of memory right now. Use smaller sizes or counts, or try again later.");

    public static BudgetExceededException ForServerConnections() => new(
        "지금은 서버에 열린 연결이 너무 많아 명령을 멈췄습니다. 쓰지 않는 컨슈머와 프로듀서를 끝내거나 잠시 후 다시 시도하세요.",
        "Stopped: the server has too many open connections. Stop consumers and producers that you no longer need, or try again later.");

    public static BudgetExceededException ForCpuTime() => new(
        "터미널의 CPU 시간 한도를 넘어 명령을 멈췄습니다. 작업량을 줄이거나 잠시 후 다시 시도하세요.",
        "Stopped: your terminals reached their CPU time limit. Use smaller sizes or counts, or try again later.");

    public static BudgetExceededException ForTools() => new(
        $"Kafka 도구는 동시에 {ConsoleBudget.MaxTools}개까지 실행할 수 있어 명령을 멈췄습니다.",
        $"Stopped: at most {ConsoleBudget.MaxTools} of Kafka's tools may run at the same time.");
}
