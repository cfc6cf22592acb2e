using System.Reflection;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http.HttpResults;

namespace KafkaQuiz.Web.Tests.Architecture;

/// <summary>Handlers pass a page's parameters as an anonymous object, which the compiler does not compare with the page.</summary>
public sealed class PageParameterTests
{
    [Fact]
    public void Every_page_gets_the_parameters_that_it_declares()
    {
        var calls = typeof(Program).Assembly.GetTypes().SelectMany(FindCalls).ToList();

        Assert.True(calls.Count > 100, $"Only {calls.Count} pages were found.");
        var errors = calls.SelectMany(Check).ToList();
        Assert.True(errors.Count == 0, string.Join('\n', errors));
    }

    [Fact]
    public void A_renamed_missing_or_mistyped_parameter_is_reported() => Assert.Equal(
        ["SamplePage has no parameter Heading", "SamplePage.Count does not take a String", "SamplePage.Title is required"],
        FindCalls(typeof(SamplePage)).SelectMany(Check));

    /// <summary>Pairs each page result with the anonymous object that its method created last before it.</summary>
    private static IEnumerable<(Type Page, PropertyInfo[] Arguments)> FindCalls(Type handler)
    {
        foreach (var method in handler.GetMethods(TypeUsage.Declared))
        {
            PropertyInfo[]? arguments = null;
            foreach (var constructor in TypeUsage.MembersInBody(method).OfType<ConstructorInfo>())
            {
                var created = constructor.DeclaringType!;
                if (created.Name.Contains("AnonymousType", StringComparison.Ordinal)) arguments = created.GetProperties();
                if (created.BaseType != typeof(RazorComponentResult)) continue;

                if (constructor.GetParameters().Length == 0) arguments = [];
                Assert.True(arguments is not null, $"{handler}.{method.Name}: create the parameters in this method, to have them checked.");
                yield return (created.GenericTypeArguments[0], arguments);
            }
        }
    }

    private static IEnumerable<string> Check((Type Page, PropertyInfo[] Arguments) call)
    {
        var parameters = call.Page.GetProperties()
            .Where(property => property.IsDefined(typeof(ParameterAttribute)))
            .ToDictionary(property => property.Name, StringComparer.OrdinalIgnoreCase);
        foreach (var argument in call.Arguments)
        {
            var given = Nullable.GetUnderlyingType(argument.PropertyType) ?? argument.PropertyType;
            if (!parameters.Remove(argument.Name, out var parameter))
                yield return $"{call.Page.Name} has no parameter {argument.Name}";
            else if (!given.IsAssignableTo(parameter.PropertyType))
                yield return $"{call.Page.Name}.{parameter.Name} does not take a {given.Name}";
        }

        foreach (var missing in parameters.Values.Where(parameter => parameter.IsDefined(typeof(EditorRequiredAttribute))))
            yield return $"{call.Page.Name}.{missing.Name} is required";
    }

    private sealed class SamplePage : ComponentBase
    {
        [Parameter, EditorRequired]
        public string Title { get; set; } = "";

        [Parameter]
        public int Count { get; set; }

        public static RazorComponentResult<SamplePage> ShowWrongly() => new(new { Heading = "", Count = "3" });
    }
}
