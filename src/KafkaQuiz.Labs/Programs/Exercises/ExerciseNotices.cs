using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Exercises;

namespace KafkaQuiz.Labs.Programs.Exercises;

/// <summary>What the page and the starter say as soon as the broker sees why a run is getting nowhere. Plain text.</summary>
internal static class ExerciseNotices
{
    private const int MaxNameLength = 100;

    public static LocalizedText SkippedBeginning { get; } = new(
        "컨슈머가 토픽의 끝(latest)이나 중간부터 읽기 시작해, 이미 들어 있던 입력을 건너뛰었습니다. 토픽을 처음부터 읽어야 합니다.",
        "The consumer started at the end of the topic (latest) or in its middle, and skipped the input that was already there. "
        + "It must read from the beginning.");

    public static LocalizedText Rerun { get; } = new(
        "방금 시작한 프로그램은 반영되지 않으며, 지금 보이는 결과는 이전 실행의 것입니다. 프로그램을 종료하고 '새 실행 준비'를 누른 뒤 다시 실행하세요.",
        "The program that you just started does not count, and the result shown is that of the previous run. "
        + "Stop the program, press 'Prepare a new run', and start it again.");

    public static LocalizedText InputPaused { get; } = new(
        $"프로그램이 계속 읽는지 확인하려고 입력을 {ClientTrait.IdleSeconds}초 동안 멈춥니다.",
        $"The lab pauses the input for {ClientTrait.IdleSeconds} s to check that your program keeps reading.");

    public static LocalizedText WrongGroup(string used, string required) => new(
        $"프로그램이 '{Shorten(used)}' 그룹을 쓰고 있습니다. 이 실습은 '{required}' 그룹을 채점하므로 group.id를 바꾸세요.",
        $"Your program uses the group '{Shorten(used)}', but this lab grades the group '{required}'. Change its group.id.");

    public static LocalizedText WrongOutput(string used, string required) => new(
        $"프로그램이 '{Shorten(used)}' 토픽에 쓰고 있습니다. 이 실습의 출력 토픽은 '{required}'입니다.",
        $"Your program writes to the topic '{Shorten(used)}', but this lab's output is '{required}'.");

    public static LocalizedText WrongInput(string required) => new(
        $"프로그램이 다른 토픽을 구독하고 있습니다. 이 실습의 입력 토픽은 '{required}'입니다.",
        $"Your program subscribes to another topic. This lab's input is '{required}'.");

    public static LocalizedText AwaitsMembers(int joined, int required, TimeSpan limit) => new(
        $"컨슈머 {required}개 중 {joined}개가 그룹에 있습니다. 다음 컨슈머를 최대 {limit.TotalSeconds}초 기다립니다.",
        $"The group has {joined} of {required} consumers. The lab waits up to {limit.TotalSeconds} s for the next one.");

    /// <summary>The name comes from the program, and may be stored with the verdict.</summary>
    public static string Shorten(string name) =>
        string.Concat(name.EnumerateRunes().Where(rune => !System.Text.Rune.IsControl(rune)).Take(MaxNameLength));
}
