using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>
/// Makes a program of a note's example and runs it. Examples leave out their imports and two things of the application: <c>process()</c>, which here
/// prints its value, and <c>running</c>, which turns false at the value <see cref="LastValue"/>.
/// </summary>
internal static class ExamplePrograms
{
    public const string LastValue = "last";

    private const string Python = "/usr/bin/python3";

    public static bool HasPython => File.Exists(Python) && Directory.Exists("/usr/lib/python3/dist-packages/confluent_kafka");

    /// <returns>The lines that it printed.</returns>
    public static Task<string[]> RunAsync(string language, string code, string folder) => language switch
    {
        "java" => RunJavaAsync(code, folder),
        "python" => RunPythonAsync(code),
        _ => RunCSharpAsync(code),
    };

    private static async Task<string[]> RunJavaAsync(string code, string folder)
    {
        string program = Path.Combine(folder, "Example");
        await File.WriteAllTextAsync(program + ".java", $$"""
            import java.time.Duration;
            import java.util.*;
            import java.util.concurrent.ExecutionException;
            import org.apache.kafka.clients.consumer.*;
            import org.apache.kafka.clients.producer.*;
            import org.apache.kafka.common.TopicPartition;
            import org.apache.kafka.common.serialization.*;

            public class Example {
                static boolean running = true;

                static void process(String value) {
                    System.out.println(value);
                    running = !value.equals("{{LastValue}}");
                }

                public static void main(String[] arguments) throws Exception {
            {{code}}
                }
            }
            """);
        return await JavaProgram.RunAsync(program, []);
    }

    private static async Task<string[]> RunPythonAsync(string code)
    {
        string program = $"""
            running = True

            def process(value):
                global running
                print(value)
                running = value != "{LastValue}"

            {code}
            """;
        var start = new ProcessStartInfo(Python, ["-c", program]) { RedirectStandardOutput = true, RedirectStandardError = true };
        using var python = Process.Start(start)!;
        using var limit = new CancellationTokenSource(Patience.Limit);
        try
        {
            var errors = python.StandardError.ReadToEndAsync(limit.Token);
            string output = await python.StandardOutput.ReadToEndAsync(limit.Token);
            await python.WaitForExitAsync(limit.Token);
            Assert.True(python.ExitCode == 0, await errors);
            return output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        }
        finally
        {
            if (!python.HasExited)
                python.Kill();
        }
    }

    private static async Task<string[]> RunCSharpAsync(string code)
    {
        // The parameter named Console takes what the example prints, without redirecting the output of the test process.
        string program = $$"""
            using System;
            using Confluent.Kafka;

            public static class Example
            {
                public static async System.Threading.Tasks.Task Run(System.IO.TextWriter Console)
                {
                    bool running = true;

                    void Process(string value)
                    {
                        Console.WriteLine(value);
                        running = value != "{{LastValue}}";
                    }

            {{code}}
                }
            }
            """;
        string assemblies = (string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!;
        var references = assemblies.Split(Path.PathSeparator).Select(path => MetadataReference.CreateFromFile(path));
        var options = new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary);
        var compilation = CSharpCompilation.Create("Example", [CSharpSyntaxTree.ParseText(program)], references, options);
        using var image = new MemoryStream();
        var emitted = compilation.Emit(image);
        Assert.True(emitted.Success, string.Join('\n', emitted.Diagnostics));

        var run = Assembly.Load(image.ToArray()).GetType("Example")!.GetMethod("Run")!.CreateDelegate<Func<TextWriter, Task>>();
        using var output = new StringWriter(CultureInfo.InvariantCulture);
        await Task.Run(() => run(output)).WaitAsync(Patience.Limit);
        return output.ToString().Split(output.NewLine, StringSplitOptions.RemoveEmptyEntries);
    }
}
