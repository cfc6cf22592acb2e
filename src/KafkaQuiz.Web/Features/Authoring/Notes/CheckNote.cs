using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Exchange.Notes;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.Notes;

/// <summary>Finds what is wrong with a note: in its text, and with the pictures, questions and labs that it names.</summary>
internal sealed class CheckNote(KafkaQuizDbContext database, ReadEmbeds embeds, CurrentCourse course, EndpointDataSource routes)
{
    private const int MaxErrors = 20;

    private static readonly LocalizedText NoPicture = new(
        "이 문제 은행에 없는 그림입니다. 그림을 다시 올려 주세요.", "This bank has no such picture. Upload it again.");

    private static readonly LocalizedText NoQuestion = new("이 문제 은행에 없는 문제입니다.", "This bank has no such question.");

    private static readonly LocalizedText HiddenQuestion = new(
        "이 문제는 노트에 나오지 않습니다. 게시되지 않았거나, 진행 중인 수업의 과제에 출제될 수 있어 정답을 공개할 수 없습니다.",
        "The note does not show this question: it is not published, or an assignment of a running class can ask it.");

    private static readonly LocalizedText NoLab = new("코스에 없는 실습입니다.", "The course has no such lab.");

    private static readonly LocalizedText ForeignLab = new(
        "삭제되었거나 나에게 공유되지 않은 실습입니다.", "This lab is deleted, or is not shared with you.");

    public static string Describe(NoteProblem problem) => Describe([problem.Line], problem.Message);

    public static string Describe(IReadOnlyList<int> lines, LocalizedText message) => lines switch
    {
        [0] => message.Shown(),
        [var line] => T($"{line}번째 줄: ", $"Line {line}: ") + message.Shown(),
        _ => T($"{string.Join(", ", lines)}번째 줄: ", $"Lines {string.Join(", ", lines)}: ") + message.Shown(),
    };

    /// <returns>The first errors, and then all advice.</returns>
    public async Task<List<NoteProblem>> HandleAsync(OpenBank bank, OwnNoteText text, CancellationToken cancellationToken)
    {
        var hashes = text.ListTargets(NotePartKind.Picture).ToList();
        var pictures = await database.Set<BankImage>().Where(image => image.BankKey == bank.Key && hashes.Contains(image.Hash))
            .Select(image => image.Hash).ToListAsync(cancellationToken);
        var names = text.ListTargets(NotePartKind.Question).ToList();
        var questions = await database.Set<BankQuestion>().Where(row => row.BankKey == bank.Key && names.Contains(row.Name))
            .Select(row => row.Name).ToListAsync(cancellationToken);
        var shown = await embeds.ListQuestionsAsync(bank.Key, text, cancellationToken);
        var labs = await database.LabsReadableBy(bank.UserId).Select(lab => lab.Id).ToListAsync(cancellationToken);

        var deadLinks = text.SiteLinks.Where(link => !IsOfSite(link.Address))
            .Select(link => new NoteProblem(link.Line, NoteMessages.LinkNotFound, IsError: false));
        var problems = text.Problems.Concat(text.Parts.Select(Check).OfType<NoteProblem>()).Concat(deadLinks)
            .Distinct().OrderBy(problem => problem.Line).ToLookup(problem => problem.IsError);
        return [.. problems[true].Take(MaxErrors), .. problems[false]];

        NoteProblem? Check(NotePart part) => part.Kind switch
        {
            NotePartKind.Picture when !pictures.Contains(part.Target) => new(part.Line, NoPicture),
            NotePartKind.Question when !questions.Contains(part.Target) => new(part.Line, NoQuestion),
            NotePartKind.Question when !shown.Exists(question => question.Name == part.Target) => new(part.Line, HiddenQuestion, false),
            // Only advice, because a colleague who edits the note need not have the author's lab.
            NotePartKind.Lab when OwnLab.IsOwn(part.Target) => labs.Contains(part.Target) ? null : new(part.Line, ForeignLab, false),
            NotePartKind.Lab when course.Content.Lab(part.Target) is null => new(part.Line, NoLab),
            _ => null,
        };
    }

    /// <summary>Goes by the first segment, which tells this site's pages from a wiki's.</summary>
    private bool IsOfSite(string address)
    {
        string first = address.Split('/', '?', '#')[1];
        return routes.Endpoints.OfType<RouteEndpoint>().Any(route => route.RoutePattern.RawText?.TrimStart('/').Split('/')[0] == first);
    }
}
