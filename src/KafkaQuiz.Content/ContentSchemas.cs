using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using KafkaQuiz.Content.Courses;
using KafkaQuiz.Content.Errors;
using KafkaQuiz.Content.Glossaries;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Content.MockExams;
using KafkaQuiz.Content.Plans;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Content.Skills;
using KafkaQuiz.Content.Vocabulary;

namespace KafkaQuiz.Content;

/// <summary>The published JSON Schemas (2020-12), written from the shapes that the parser itself checks files against.</summary>
public static class ContentSchemas
{
    private static readonly JsonSerializerOptions printing = new() { WriteIndented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Every schema by its path below the content's root. Each ends with a line feed.</summary>
    public static IReadOnlyDictionary<string, string> All { get; } = new Dictionary<string, string>
    {
        ["questions/schemas/bank.schema.json"] = Write("KafkaQuiz question bank", BankReader.Shape),
        ["questions/schemas/course.schema.json"] = Write("KafkaQuiz course", CourseReader.Shape),
        ["questions/schemas/chapter.schema.json"] = Write("KafkaQuiz optional chapter", CourseReader.OptionalChapterShape),
        ["questions/schemas/glossary.schema.json"] = Write("KafkaQuiz glossary", GlossaryReader.Shape),
        ["questions/schemas/errors.schema.json"] = Write("KafkaQuiz error catalogue", ErrorCatalogueReader.Shape),
        ["questions/schemas/search.schema.json"] = Write("KafkaQuiz search vocabulary", VocabularyReader.Shape),
        ["questions/schemas/plan.schema.json"] = Write("KafkaQuiz term plan", PlanReader.Shape),
        ["questions/schemas/mock-exams.schema.json"] = Write("KafkaQuiz mock exams", MockExamReader.Shape),
        ["questions/schemas/skills.schema.json"] = Write("KafkaQuiz skills", SkillReader.Shape),
        ["labs/schemas/lab.schema.json"] = Print(LabSchema.Create(LabReader.Shape, Language.En, isOwn: false)),
        ["labs/schemas/incident.schema.json"] = Write("KafkaQuiz incident", IncidentReader.Shape),
        ["labs/schemas/scene.schema.json"] = Write("KafkaQuiz playground scene", SceneReader.Shape),
    };

    private static string Write(string title, Shape shape) => Print(shape.RootSchema(title, new SchemaDefinitions()));

    private static string Print(JsonObject schema) => schema.ToJsonString(printing).ReplaceLineEndings("\n") + "\n";
}
