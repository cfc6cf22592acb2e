using System.IO.Compression;
using System.Text;
using KafkaQuiz.Practice.Applications;
using KafkaQuiz.Practice.Tests.Tools;

namespace KafkaQuiz.Practice.Tests.Applications;

/// <summary>The log lines of simulated applications are string constants of the real Kafka's classes.</summary>
public sealed class KafkaMessageTests
{
    [Fact]
    [Trait("Category", "External")]
    public void Every_log_line_is_in_the_class_of_Kafka_that_it_names()
    {
        KafkaTool.SkipIfMissing();
        var messages = typeof(KafkaMessages).GetProperties().Select(property => (KafkaMessage)property.GetValue(null)!).ToList();
        var code = messages.Select(ClassPath).Distinct().ToDictionary(path => path, _ => new StringBuilder());

        foreach (var jar in Directory.GetFiles(Path.Combine(KafkaTool.Home!, "libs"), "kafka*.jar"))
        {
            using var archive = ZipFile.OpenRead(jar);
            foreach (var entry in archive.Entries)
            {
                // Nested classes count as their outer class.
                if (!code.TryGetValue(entry.FullName.Split('$', '.')[0], out var text))
                    continue;
                using var reader = new StreamReader(entry.Open(), Encoding.Latin1);

                // The compiler marks each argument of a string concatenation with U+0001, and String.format has %s.
                text.Append(reader.ReadToEnd().Replace("\u0001", "{}", StringComparison.Ordinal)
                    .Replace("%s", "{}", StringComparison.Ordinal));
            }
        }

        Assert.NotEmpty(messages);
        Assert.DoesNotContain(
            messages, message => !code[ClassPath(message)].ToString().Contains(message.Template, StringComparison.Ordinal));
    }

    private static string ClassPath(KafkaMessage message) => (message.DeclaredIn ?? message.Logger).Replace('.', '/');
}
