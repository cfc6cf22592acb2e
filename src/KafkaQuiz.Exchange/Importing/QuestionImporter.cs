using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Exchange.Importing.Kinds;

namespace KafkaQuiz.Exchange.Importing;

/// <summary>Reads questions from GIFT, Moodle XML, QTI 1.2, our YAML, JSON, spreadsheets, documents and pasted text.</summary>
public static class QuestionImporter
{
    /// <summary>Reads a file. A bad file never throws, nothing is fetched, and the same item always gets the same id.</summary>
    /// <param name="file">The whole file.</param>
    /// <param name="answerColumn">For spreadsheets: how the answer column names a choice.</param>
    /// <param name="bankKey">The bank that the questions are for.</param>
    /// <param name="secret">That bank's secret. An id is a keyed hash of its item, so that a learner cannot test guesses of the key against it.</param>
    public static ImportReport Read(
        byte[] file, AnswerColumn answerColumn = default, string bankKey = OwnQuestion.BankPrefix + "file", string secret = "") =>
        ReadWith(file, new() { AnswerColumn = answerColumn }, bankKey, secret);

    /// <summary>
    /// Whether a file is a PDF, a ZIP archive or an old Office file. Unlike that of a text, its size says nothing about the time, memory
    /// and stack that reading it takes, so a server should read it in another process.
    /// </summary>
    public static bool IsContainer(byte[] file) => FormatDetection.FindContainer(file) != Container.None;

    /// <summary>The same as <see cref="Read"/>, with all of the user's decisions about the file.</summary>
    public static ImportReport ReadWith(
        byte[] file, ImportOptions options, string bankKey = OwnQuestion.BankPrefix + "file", string secret = "")
    {
        SourceFile? found = null;
        try
        {
            found = FormatDetection.Open(file, options);
            var sources = found.Items.Take(ImportLimits.MaxItems + 1).ToList();
            if (sources.Count > ImportLimits.MaxItems)
                throw new ImportException($"문제가 {ImportLimits.MaxItems}개를 넘습니다. 파일을 나눠 주세요.", $"The file has more than {ImportLimits.MaxItems} items. Split it.");
            if (sources.Count == 0 && found.Notes is null)
                throw new ImportException("파일에 문제가 없습니다.", "The file has no questions.");

            var numbersById = new Dictionary<string, int>(StringComparer.Ordinal);
            var items = new List<ImportedItem>();
            foreach (var source in sources)
            {
                int number = items.Count + 1;
                var builder = new QuestionBuilder { ChosenKind = options.Kinds.TryGetValue(number, out var kind) ? kind : null };
                var item = Build(source, builder, number, bankKey, secret, numbersById);
                if (found.HasTwoReadings && item.Question is not null)
                    item = item with { Doubts = [Doubts.TwoReadings, .. item.Doubts] };
                bool hasOpenDoubt = item.Doubts.Any(doubt => !options.ConfirmsEvery(doubt));
                bool needsConfirmation = hasOpenDoubt && !options.Confirmed.Includes(item.Number);
                items.Add(item with
                {
                    Source = source.Lines,
                    Kinds = [.. builder.Kinds],
                    ChoicesToPick = source.ChoicesToPick,
                    FirstLine = source.FirstLine,
                    InnerLines = source.InnerLines,
                    NeedsConfirmation = needsConfirmation,
                });
            }

            return new(found.Format, items)
            {
                NeedsAnswerColumn = items.Exists(item => item.Needs == Decision.AnswerColumn),
                NeedsFirstChoice = items.Exists(item => item.Needs == Decision.FirstChoice),
                Columns = found.Columns,
                Notes = found.Notes,
                ExtractedText = found.ExtractedText,
                UnusedLines = found.UnusedLines,
                HasTwoReadings = found.HasTwoReadings,
                MissingKeys = found.MissingKeys,
                KeysProblem = found.KeysProblem,
                KeysFromFile = found.KeysFromFile,
                KeyColumns = found.KeyColumns,
            };
        }
        catch (ImportException refused)
        {
            return new("", []) { Refusal = refused.Reason, Columns = found?.Columns ?? [] };
        }
    }

    private static ImportedItem Build(
        SourceItem source, QuestionBuilder builder, int number, string bankKey, string secret, Dictionary<string, int> numbersById)
    {
        try
        {
            source.Build(builder);
            var tree = builder.Finish();
            byte[] fingerprint = HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), Encoding.UTF8.GetBytes(tree.ToJsonString()));
            tree["id"] ??= "q-" + Convert.ToHexStringLower(fingerprint)[..12];

            // The id does not depend on the grader, so that a bank which has the item as another kind does not get it twice.
            if (!source.HasFixedKind)
                ItemKind.Apply(builder);
            string yaml = QuestionYaml.Write(tree);
            var reading = OwnQuestion.Read(yaml, bankKey, secret);
            if (reading.Question is not { } question)
                throw new ImportException(reading.Problems.First(problem => problem.IsError).Text);
            foreach (var warning in reading.Problems.Where(problem => problem.Fault.Code is "bad-template" or "bad-form"))
                builder.Lose(warning.Text.Ko, warning.Text.En);
            if (!numbersById.TryAdd(question.Id, number))
                throw new ImportException($"{numbersById[question.Id]}번 항목과 중복입니다.", $"This duplicates item {numbersById[question.Id]}.");
            return new(number, source.Location, builder.Title, builder.SourceKind)
            {
                Question = question,
                Yaml = yaml,
                Image = builder.Image,
                Losses = builder.Losses,
                Doubts = [.. builder.Doubts.OrderBy(Doubts.IsRoutine)],
                IsIncomplete = builder.IsIncomplete,
            };
        }
        catch (ImportException skipped)
        {
            return new(number, source.Location, builder.Title, builder.SourceKind) { SkipReason = skipped.Reason, Needs = builder.Needs };
        }
        catch (OverflowException)
        {
            var reason = new LocalizedText("너무 큰 숫자가 있습니다.", "A number is too large.");
            return new(number, source.Location, builder.Title, builder.SourceKind) { SkipReason = reason };
        }
    }
}
