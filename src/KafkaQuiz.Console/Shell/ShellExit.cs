using System.Globalization;

namespace KafkaQuiz.Console.Shell;

/// <summary><c>exit [CODE]</c> ends a script. At the prompt it ends only the line, because the terminal stays open.</summary>
internal sealed class ShellExit
{
    /// <summary>Null until the shell has exited.</summary>
    public int? Code { get; private set; }

    public static Task<int> RunAsync(BuiltinContext context, CancellationToken cancel)
    {
        string typed = context.Arguments.ElementAtOrDefault(0) ?? ShellVariables.Read(context.Scope, "?");
        if (context.Arguments.Count > 1 || !int.TryParse(typed, CultureInfo.InvariantCulture, out int number))
            throw BuiltinContext.Usage("exit [CODE]");
        if (context.Scope is { Depth: 0, IsConcurrent: false })
        {
            context.Session.Advise(context.Session.Text(
                "나갈 컨테이너가 없어 터미널은 그대로 열려 있습니다. 다음 명령을 이어서 입력하세요.\n",
                "There is no container to leave, so the terminal stays open. Go on with the next command.\n"));
        }

        int code = number & 0xFF;
        context.Scope.Exit.Code = code;
        return Task.FromResult(code);
    }
}
