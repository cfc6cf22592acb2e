using System.Net;
using System.Text.RegularExpressions;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Errors;
using KafkaQuiz.Content.Figures;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Course.Help;
using KafkaQuiz.Web.Features.Labs.Pages;

namespace KafkaQuiz.Web.Features.Home.Search;

/// <summary>
/// Everything that search can return. It is only what any visitor can read: no questions, no tasks or solutions of labs, and nothing
/// from the database.
/// </summary>
internal static partial class SearchSources
{
    private const string LearnerGuide = "learner";

    public static List<SearchEntry> Collect(CourseContent content)
    {
        var paragraphs = NoteParagraphs(content).ToList();
        var optional = content.OptionalNotes.Select(ToEntry);
        IEnumerable<SearchEntry> asMarkdown = [.. Terms(content), .. Settings(paragraphs), .. paragraphs, .. Labs(content), .. optional];
        var asText = asMarkdown.Select(entry => entry with { Title = ToText(entry.Title), Text = ToText(entry.Text) });
        return [.. asText, .. content.Errors.Select(ToEntry), .. GuideSections(), .. SitePages.Entries];
    }

    private static IEnumerable<SearchEntry> Terms(CourseContent content) => content.Glossary
        .Select(term => new SearchEntry(SearchKind.Term, Both("/glossary#" + term.Id), Both(""), term.Name, term.Means));

    private static IEnumerable<SearchEntry> NoteParagraphs(CourseContent content)
    {
        foreach (var section in content.Course.Sections)
        {
            if (content.Note(section.Id) is not { } note) continue;
            string address = "/sections/" + section.Id;
            LocalizedText name = new(section.Id + " " + section.Title.Ko, section.Id + " " + section.Title.En);
            yield return new(SearchKind.Note, Both(address), Both(""), name, new(note.Ko.Intro, note.En.Intro))
            {
                Keywords = GetKeywords(content, section.Id),
                IsOptional = content.IsOptional(section.Id),
            };
            foreach (var (ko, en) in note.Ko.Paragraphs.Zip(note.En.Paragraphs))
            {
                yield return new(SearchKind.Note, Both(address + "#" + ko.Anchor), name, new(ko.Title, en.Title), new(ko.Body, en.Body))
                {
                    Keywords = GetKeywords(content, section.Id + "#" + ko.Anchor),
                    IsOptional = content.IsOptional(section.Id),
                };
            }
        }
    }

    /// <summary>Each Kafka setting leads to the paragraph that names it most often, in the required course if possible.</summary>
    private static IEnumerable<SearchEntry> Settings(List<SearchEntry> paragraphs) =>
        from paragraph in paragraphs
        from mention in SettingName().Matches(paragraph.Title.En + " " + paragraph.Text.En)
        group paragraph by mention.Value into mentions
        let best = mentions.CountBy(paragraph => paragraph).MaxBy(count => (!count.Key.IsOptional, count.Value)).Key
        select best with { Kind = SearchKind.Setting, Title = Both(mentions.Key), Keywords = "" };

    private static IEnumerable<SearchEntry> Labs(CourseContent content)
    {
        foreach (var lab in content.Labs)
        {
            // An incident's objectives hint at its cause.
            var goals = lab.Kind == LabKind.Incident ? [] : lab.Proves;
            LocalizedText text = new(string.Join(' ', goals.Select(goal => goal.Ko)), string.Join(' ', goals.Select(goal => goal.En)));
            yield return new(SearchKind.Lab, Both(LabPages.Address(lab.Id)), LabKindNames.Get(lab.Kind), lab.Title, text)
            {
                Keywords = GetKeywords(content, lab.Id),
                IsOptional = content.IsOptional(lab.Section),
            };
        }
    }

    /// <summary>An optional note is short and about one idea, so it is one entry.</summary>
    private static SearchEntry ToEntry(OptionalNote note)
    {
        static string Whole(NoteText text) => string.Join("\n\n", text.Paragraphs.Select(paragraph => paragraph.Body).Prepend(text.Intro));
        LocalizedText text = new(Whole(note.Text.Ko), Whole(note.Text.En));
        return new(SearchKind.Note, Both(OptionalNotePages.Address(note)), new("선택 노트", "Optional note"), note.Title, text);
    }

    private static SearchEntry ToEntry(ExplainedError error)
    {
        var (meaning, check, fix) = (ToText(error.Meaning), ToText(error.Check), ToText(error.Fix));
        LocalizedText text = new($"{meaning.Ko} {check.Ko} {fix.Ko}", $"{meaning.En} {check.En} {fix.En}");

        // In lower case a class name is one word, so it is also found by those who type it that way.
        var exceptions = ExceptionName().Matches(string.Join(' ', error.Messages) + text.En).Select(name => name.Value.ToLowerInvariant());
        return new(SearchKind.Error, Both(ErrorPages.Address(error)), Both(error.Messages[0]), error.Title, text)
        {
            Keywords = string.Join('\n', error.Messages.Skip(1).Concat(error.Patterns).Concat(error.OtherClients).Concat(exceptions)),
        };
    }

    private static string GetKeywords(CourseContent content, string page) =>
        string.Join('\n', content.Vocabulary.Keywords.GetValueOrDefault(page) ?? []);

    // The two translations of a guide need not have the same sections, so each section is an entry in one language.
    private static IEnumerable<SearchEntry> GuideSections() =>
    [
        .. from name in Guide.Names
           from language in Platform.Languages.Language.All
           from entry in ListSections(HelpPages.Load(language, name), $"/help/{name}", language)
           select entry with { IsForStaff = name != LearnerGuide },
        .. from name in Guide.ReferenceNames
           from entry in ListSections(HelpPages.Load(Guide.Reference, name), $"/help/{Guide.Reference}/{name}", Platform.Languages.Language.English)
           select entry with { IsForStaff = true },
    ];

    private static IEnumerable<SearchEntry> ListSections(Guide guide, string page, string language)
    {
        LocalizedText InLanguage(string text) => language == Platform.Languages.Language.Korean ? new(text, "") : new("", text);
        string[] parts = SectionHeading().Split(guide.Html);
        if (StripTags(parts[0]).Trim() is { Length: > 0 } introduction)
            yield return new(SearchKind.Help, InLanguage(page), Both(""), InLanguage(guide.Title), InLanguage(introduction));

        foreach (var (section, html) in guide.Sections.Zip(parts.Skip(1)))
        {
            var address = InLanguage($"{page}#{section.Anchor}");
            yield return new(SearchKind.Help, address, InLanguage(guide.Title), InLanguage(section.Title), InLanguage(StripTags(html)));
        }
    }

    private static LocalizedText Both(string text) => new(text, text);

    private static LocalizedText ToText(LocalizedText markdown) => new(ToText(markdown.Ko), ToText(markdown.En));

    private static string ToText(string markdown)
    {
        var prose = FigureText.Split(markdown).Where(part => part.Figure is null).Select(part => part.Markdown);
        return StripTags(Exchange.QuestionMarkdown.ToHtml(string.Join("\n\n", prose)));
    }

    internal static string StripTags(string html) => WhiteSpace().Replace(WebUtility.HtmlDecode(Tag().Replace(html, "")), " ").Trim();

    /// <summary>A dotted name at the start of a code span, unless it ends like a file or a host.</summary>
    [GeneratedRegex(@"(?<=`)[a-z]+(?:\.[a-z]+)+(?<!\.(?:sh|bat|log|properties|json|ya?ml|txt|index|com|org|internal|local))(?=[`=])")]
    private static partial Regex SettingName();

    [GeneratedRegex(@"\w+Exception\b")]
    private static partial Regex ExceptionName();

    [GeneratedRegex("<h2[ >].*?</h2>")]
    private static partial Regex SectionHeading();

    [GeneratedRegex("<[^>]*>")]
    private static partial Regex Tag();

    [GeneratedRegex(@"\s+")]
    private static partial Regex WhiteSpace();
}
