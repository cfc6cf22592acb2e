using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Exchange.Exporting;
using KafkaQuiz.Exchange.Importing;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Exchange.Tests;

[Trait("Category", "Slow")]
public sealed partial class RoundTripTests
{
    private static readonly Lazy<CourseContent> course = new(() => ContentLoader.Load(Repository.Root).Content!.Full);

    [Theory]
    [InlineData(ExportFormat.Moodle)]
    [InlineData(ExportFormat.Qti)]
    public void Every_course_question_that_a_format_holds_grades_the_same_after_export_and_import(ExportFormat format)
    {
        const int variantCount = 2;
        var compared = new HashSet<QuestionKind>();
        Assert.All(course.Value.Questions, question =>
        {
            var exported = QuestionExporter.Write([question], new(format, "Kafka", Language.Ko) { Variants = variantCount });
            if (exported.Questions[0].Variants == 0)
                return;
            var items = QuestionImporter.Read(exported.File).Items;
            Assert.Equal(exported.Questions[0].Variants, items.Count);
            foreach (var (before, item) in QuestionExporter.DrawVariants(question, variantCount).Zip(items))
            {
                Assert.True(item.Question is not null, $"{question.Id}: {item.SkipReason?.En}");
                Assert.DoesNotContain("differs from the source", Imports.Losses(item), StringComparison.Ordinal);
                if (exported.Questions[0].Losses.Any(loss => loss.ChangesGrading))
                    continue;

                var after = item.Question.Vary(0);
                Assert.Equal(before.Points, after.Points);
                Assert.True(Grades(before, before, question).SequenceEqual(Grades(after, before, question)), question.Id);
                compared.Add(question.Kind);
            }
        });
        Assert.Equal(8, compared.Count);
    }

    [Theory]
    [InlineData(ExportFormat.Moodle)]
    [InlineData(ExportFormat.Qti)]
    public void An_export_carries_the_titles_and_lists_what_it_holds_of_no_question(ExportFormat format)
    {
        const string yaml = "id: a\nkind: true-false\nanswer: true\nask: { ko: 참이다, en: It is true }\nsource: 교재 12쪽";
        var options = new ExportOptions(format, "시험", Language.Ko) { FindTitle = _ => "1번 문제" };

        var result = QuestionExporter.Write([OwnQuestion.Read(yaml, "bank-a").Question!], options);

        Assert.Equal("1번 문제", Assert.Single(QuestionImporter.Read(result.File).Items).Title);
        string[] expected = ["Only the Korean text of bilingual questions is exported.", "Sources are left out."];
        Assert.Equal(expected, result.Omissions.Select(omission => omission.En));
    }

    [Fact]
    public void Yaml_keeps_every_course_question_as_it_is()
    {
        var questions = course.Value.Questions.Where(question => question.Info.Figure is null).ToList();

        var items = QuestionImporter.Read(QuestionExporter.Write(questions, new(ExportFormat.Yaml, "", Language.Ko)).File).Items;

        Assert.Equal(questions.Count, items.Count);
        Assert.All(questions.Zip(items), pair =>
        {
            Assert.Null(pair.Second.SkipReason);
            var (before, after) = (QuestionYaml.ToTree(pair.First), QuestionYaml.ToTree(pair.Second.Question!));
            before["id"] = after["id"]!.DeepClone();
            Assert.Equal(before.ToJsonString(), after.ToJsonString());
        });
    }

    [Fact]
    public void Moodle_gets_weights_from_its_own_list()
    {
        var question = Imports.Only<MultipleChoiceQuestion>("고르세요 {~%33%가 ~%33%나 ~%34%다 ~%-33%라}");

        string xml = Encoding.UTF8.GetString(QuestionExporter.Write([question], new(ExportFormat.Moodle, "시험", Language.Ko)).File);

        Assert.Equal(["-33.33333", "33.33333"], Fraction().Matches(xml).Select(match => match.Groups[1].Value).Distinct().Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData(ExportFormat.Moodle)]
    [InlineData(ExportFormat.Qti)]
    public void A_parameterised_question_becomes_variants_with_its_image_and_a_command_is_listed_as_not_held(ExportFormat format)
    {
        var image = QuestionImage.FromBytes([0x89, 0x50, 0x4E, 0x47])!;
        string yaml = $"id: a\nkind: numeric\ngiven: {{ n: {{ from: 1, to: 50 }} }}\nask: \"{{n}}의 두 배는?\"\nanswer: n * 2\nfigure: {image.Path}\nfigure-alt: 그림";
        var command = course.Value.Questions.First(question => question.Kind == QuestionKind.Command);
        var options = new ExportOptions(format, "시험", Language.Ko) { Variants = 3, FindImage = _ => image };

        var result = QuestionExporter.Write([OwnQuestion.Read(yaml, "bank-a").Question!, command], options);

        Assert.Equal([3, 0], result.Questions.Select(entry => entry.Variants));
        Assert.NotEmpty(result.Questions[1].Losses);
        Assert.Equal([image.Hash, image.Hash, image.Hash], QuestionImporter.Read(result.File).Items.Select(item => item.Image?.Hash));
    }

    private static List<Assessment.Fraction> Grades(QuestionVariant variant, QuestionVariant shown, Question original) =>
        [.. Answers(variant, shown, original).Select(response => Grader.Grade(variant, response).Fraction)];

    // Keys differ between the two variants, so choices are taken in the order of their texts.
    private static IEnumerable<Response> Answers(QuestionVariant variant, QuestionVariant shown, Question original)
    {
        var examples = original.IsParameterised ? [] : original.Examples;
        switch (variant)
        {
            case SingleChoiceVariant single:
                return single.Choices.OrderBy(choice => Letters(choice.Text), StringComparer.Ordinal).Select(choice => Response.Of("choice", choice.Key));
            case MultipleChoiceVariant multiple:
                var keys = multiple.Choices.OrderBy(choice => Letters(choice.Text), StringComparer.Ordinal).Select(choice => choice.Key).ToList();
                return Enumerable.Range(1, (1 << keys.Count) - 1)
                    .Select(set => Response.Of("choice", [.. keys.Where((_, index) => (set & (1 << index)) != 0)]));
            case TrueFalseVariant:
                return [Response.Of("choice", "true"), Response.Of("choice", "false")];
            case OrderingVariant ordering:
                var right = ((OrderingVariant)shown).InOrder.Select(item => ordering.Items.Single(own => Letters(own.Text) == Letters(item.Text)).Key).ToList();
                return Enumerable.Range(0, right.Count).Select(turn => Response.Of("order", [.. right.Skip(turn), .. right.Take(turn)]));
            case MatchingVariant matching:
                var lefts = matching.Lefts.OrderBy(left => Letters(left.Text), StringComparer.Ordinal);
                var rights = matching.Rights.OrderBy(side => QuestionMarkdown.ToMenuText(side.Text.Ko), StringComparer.Ordinal);
                return lefts.SelectMany(left => rights.Select(side => Response.Of(left.Field, side.Key)));
            case ClozeVariant cloze:
                return cloze.Blanks.Zip(((ClozeVariant)shown).Blanks).SelectMany(pair => BlankAnswers(pair.First, pair.Second, examples));
            default:
                var mistakes = (shown as NumericVariant)?.Mistakes.Select(mistake => Response.Of("text", $"{mistake.Value}")) ?? [];
                return [shown.RightResponse(), Response.Of("text", "-987"), .. mistakes, .. examples.Select(example => example.To(shown))];
        }
    }

    private static IEnumerable<Response> BlankAnswers(VariantBlank blank, VariantBlank original, IReadOnlyList<Example> examples)
    {
        IEnumerable<string> values = blank is MenuBlank menu
            ? menu.Options.OrderBy(option => QuestionMarkdown.ToMenuText(option.Text.Ko), StringComparer.Ordinal)
                .Select(option => option.Key)
            : [original.RightValue, "-987", .. examples.Select(example => example.Fields[original.Field])];
        return values.Select(value => Response.Of(blank.Field, value));
    }

    private static string Letters(LocalizedText text) =>
        string.Concat(QuestionMarkdown.ToPlainText(text.Ko).Where(letter => !char.IsWhiteSpace(letter)));

    [GeneratedRegex("fraction=\"([^\"]+)\"")]
    private static partial Regex Fraction();
}
