using KafkaQuiz.Web.Platform.Api;
using Microsoft.OpenApi;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>The order of the gradebook's rows. It is no enum, because it may be the id of an assignment.</summary>
[AttributeUsage(AttributeTargets.Parameter)]
internal sealed class GradeSortAttribute : TextRuleAttribute
{
    private const string Rule = "number, name, total, final or the id of an assignment, with a leading - for descending order.";

    public override string Expectation =>
        T("number, name, total, final 또는 과제 ID여야 합니다. 내림차순은 앞에 -를 붙입니다.", "Must be " + Rule);

    public override bool Allows(string text)
    {
        string key = text.StartsWith('-') ? text[1..] : text;
        return key is "number" or "name" or "total" or "final" || Guid.TryParse(key, out _);
    }

    public override void Describe(OpenApiSchema schema) => schema.Description = Rule;
}
