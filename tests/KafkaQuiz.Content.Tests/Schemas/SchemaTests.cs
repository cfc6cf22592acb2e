using System.Text.Json;
using System.Text.Json.Nodes;
using KafkaQuiz.Content.Courses;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Content.Yaml;
using KafkaQuiz.Tests;

namespace KafkaQuiz.Content.Tests.Schemas;

/// <summary>The published schemas against the parser, judged by a validator that shares no code with either.</summary>
public sealed class SchemaTests
{
    private static readonly SchemaValidator bank = new(Schema("questions/schemas/bank.schema.json"));
    private static readonly SchemaValidator lab = new(Schema("labs/schemas/lab.schema.json"));
    private static readonly SchemaValidator incident = new(Schema("labs/schemas/incident.schema.json"));
    private static readonly SchemaValidator course = new(Schema("questions/schemas/course.schema.json"));

    public static TheoryData<string> Kinds => Samples.Kinds;

    public static TheoryData<string> Paths => new(ContentSchemas.All.Keys);

    public static TheoryData<string> Banks => new(ContentLoader.BankFiles(Repository.Root).Select(file => Path.GetRelativePath(Repository.Root, file)));

    [Theory]
    [MemberData(nameof(Paths))]
    public void Published_schemas_are_those_of_the_parser(string path)
    {
        string file = Path.Combine(Repository.Root, path);
        if (Environment.GetEnvironmentVariable("KAFKAQUIZ_GOLDEN") == "write") File.WriteAllText(file, ContentSchemas.All[path]);
        Assert.True(ContentSchemas.All[path] == File.ReadAllText(file), $"{path} is stale: run ./kafkaquiz content schema");
    }

    [Theory]
    [MemberData(nameof(Banks))]
    public void The_schema_accepts_every_bank(string path) => Assert.Empty(bank.Check(Json(File.ReadAllText(Path.Combine(Repository.Root, path)))));

    [Fact]
    public void The_schema_accepts_every_lab()
    {
        foreach (string file in ContentLoader.LabFiles(Repository.Root))
        {
            var json = Json(File.ReadAllText(file));
            bool isIncident = json.TryGetProperty("kind", out var kind) && kind.GetString() == "incident";
            Assert.Empty((isIncident ? incident : lab).Check(json).Select(fault => file + " " + fault));
        }
    }

    [Fact]
    public void The_schema_accepts_every_scene()
    {
        var scene = new SchemaValidator(Schema("labs/schemas/scene.schema.json"));
        Assert.All(SceneReader.Files(Repository.Root), file => Assert.Empty(scene.Check(Json(File.ReadAllText(file)))));
    }

    [Fact]
    public void The_schemas_accept_every_optional_chapter_and_its_banks()
    {
        var chapter = new SchemaValidator(Schema("questions/schemas/chapter.schema.json"));
        Assert.All(OptionalChapterFolder.Find(Repository.Root), folder =>
        {
            string map = Path.Combine(Repository.Root, OptionalChapterFolder.GetMapFile(folder.Chapter!.Number));
            Assert.Empty(chapter.Check(Json(File.ReadAllText(map))));
            Assert.All(folder.BankFiles, file => Assert.Empty(bank.Check(Json(File.ReadAllText(file)))));
        });
    }

    [Fact]
    public void The_schema_accepts_the_course() =>
        Assert.Empty(course.Check(Json(File.ReadAllText(Path.Combine(Repository.Root, "questions/course.yaml")))));

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Schema_and_parser_accept_the_same_sample(string kind)
    {
        Assert.Empty(bank.Check(Json(Bank(Samples.All[kind]))));
        Assert.Empty(Repository.Bank(Samples.All[kind]).Faults.Select(fault => fault.In(Language.En)));
    }

    [Fact]
    public void Schema_and_parser_accept_the_sample_of_a_lab() => Assert.Empty(lab.Check(Json(Samples.Lab)));

    // Each key of each sample in turn: taken away, misspelt, and its value replaced by a value of each other shape.
    [Theory]
    [MemberData(nameof(Kinds))]
    [Trait("Category", "Slow")]
    public void Schema_and_parser_refuse_the_same_slips(string kind)
    {
        var node = JsonNode.Parse(Json(Samples.All[kind]).GetRawText())![0]!;
        Assert.InRange(Compare(node, slip => Accepts(bank, Wrapped(slip)), slip => ShapeFaults(slip).Count == 0), 40, 2000);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Schema_and_parser_refuse_the_same_slips_of_a_lab()
    {
        var node = JsonNode.Parse(Json(Samples.Lab).GetRawText())!;
        Assert.InRange(Compare(node, slip => Accepts(lab, slip), slip => LabFaults(slip).Count == 0), 2000, 20000);
    }

    [Fact]
    public void Every_check_and_step_of_the_parser_is_in_the_schema()
    {
        var definitions = Schema("labs/schemas/lab.schema.json").GetProperty("$defs");
        Assert.Equal(CheckForms.All.Select(form => form.Name).Order(StringComparer.Ordinal), Names("check"));
        Assert.Equal(StepForms.All.Select(form => form.Name).Order(StringComparer.Ordinal), Names("step"));
        IEnumerable<string> Names(string name) => definitions.GetProperty(name).GetProperty("properties").EnumerateObject().Select(key => key.Name);
    }

    private static int Compare(JsonNode node, Func<JsonNode, bool> schema, Func<JsonNode, bool> parser)
    {
        int compared = 0;
        foreach (var (what, slip) in Mutations.Of(node))
        {
            bool accepted = schema(slip);
            Assert.True(accepted == parser(slip), $"{what}: the schema {(accepted ? "accepts" : "refuses")}, the parser does not agree: {slip.ToJsonString()}");
            compared++;
        }

        return compared;
    }

    private static bool Accepts(SchemaValidator schema, JsonNode node) => schema.Accepts(JsonSerializer.SerializeToElement(node));

    private static JsonObject Wrapped(JsonNode question) => new() { ["section"] = "4.3", ["questions"] = new JsonArray(question.DeepClone()) };

    private static IReadOnlyList<Fault> ShapeFaults(JsonNode question)
    {
        var faults = new FaultList("slip");
        Content.Questions.BankReader.Shape.Check(CanonicalJson.Read(Wrapped(question).ToJsonString()), faults);
        return faults.All;
    }

    private static IReadOnlyList<Fault> LabFaults(JsonNode node)
    {
        var faults = new FaultList("slip");
        LabReader.Shape.Check(CanonicalJson.Read(node.ToJsonString()), faults);
        return faults.All;
    }

    private static string Bank(string questions) => "section: \"4.3\"\nquestions:\n" + questions;

    private static JsonElement Json(string yaml)
    {
        var faults = new FaultList("yaml");
        var node = YamlFile.Read(yaml, faults);
        Assert.Empty(faults.All.Select(fault => fault.In(Language.En)));
        return JsonElement.Parse(CanonicalJson.Write(node!));
    }

    private static JsonElement Schema(string path) => JsonElement.Parse(File.ReadAllText(Path.Combine(Repository.Root, path)));
}
