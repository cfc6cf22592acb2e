using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Recording;

/// <summary>A change to a recording. Omitted fields keep their values.</summary>
internal sealed record RecordingChange
{
    public const int MaxTextLength = 4_000;
    public const int MaxLineLength = 300;
    public const int MaxQuestions = 6;
    public const int MaxPoints = LabRecording.MaxPoints;
    public const int MaxProgramLength = 100;
    public const int MinMinutes = 3;
    public const int MaxMinutes = 120;
    public const int MaxInputLength = 16_000;
    private const int MaxChoices = 100;
    private const int MaxCommands = 100;
    private const long MaxNumber = long.MaxValue / 2;

    /// <summary>
    /// <c>save</c> (the default); <c>finish</c> the part; <c>redo</c> it on a new cluster, after which the later tasks are repeated;
    /// <c>restore</c> the tasks as they were before that; or <c>complete</c>, which finishes the open task unless it is empty, and requires
    /// a lab that is ready to test.
    /// </summary>
    [Values("save", "finish", "redo", "restore", "complete")]
    public string? Action { get; init; }

    /// <summary>0 for the preparation, or a task's number. The default is the part that is being recorded.</summary>
    public int? Part { get; init; }

    /// <summary>The lab's title.</summary>
    public string? Title { get; init; }

    /// <summary>A section of the course, such as <c>3.1</c>.</summary>
    public string? Section { get; init; }

    /// <summary>How long a learner needs, 3 to 120.</summary>
    public int? Minutes { get; init; }

    /// <summary>The introduction, in Markdown.</summary>
    public string? Page { get; init; }

    /// <summary>Whether each learner gets their own names of topics and groups.</summary>
    public bool? OwnNames { get; init; }

    /// <summary>The real program that learners connect, such as Kafka Connect; empty for none.</summary>
    public string? RunsWith { get; init; }

    /// <summary>1 to 5. It applies to a new recording, and when the preparation is redone.</summary>
    public int? Brokers { get; init; }

    /// <summary>The task's text, in Markdown.</summary>
    public string? Ask { get; init; }

    /// <summary>The task's points, 1 to 20.</summary>
    public int? Points { get; init; }

    /// <summary>Whether learners see the task's requirements below its text. True for a new task.</summary>
    public bool? ShowsRequirements { get; init; }

    /// <summary>All departures from the task's proposed checks, by their ids.</summary>
    public Dictionary<string, CheckChoice>? Checks { get; init; }

    /// <summary>For checks of any finished tasks: which other ways are right. Other checks keep their choices.</summary>
    public List<RowAnswer>? Answers { get; init; }

    /// <summary>All proposed questions that are asked, by their ids, each with a wording or an empty text for the proposed one.</summary>
    public Dictionary<string, string>? Facts { get; init; }

    /// <summary>All of the task's questions with a fixed answer.</summary>
    public List<ValueQuestion>? Questions { get; init; }

    /// <summary>The id of a proposed check whose values are to be added to the task's text.</summary>
    public string? Say { get; init; }

    /// <summary>With <c>redo</c> of a finished task: all of its commands in their order, which are then run again.</summary>
    public List<CommandText>? Commands { get; init; }

    /// <returns>What is wrong, in the reader's language; null if nothing is.</returns>
    public string? Validate(CourseContent course)
    {
        if (Action is not (null or "save" or "finish" or "redo" or "restore" or "complete"))
            return T("action은 save, finish, redo, restore, complete 중 하나입니다.", "The action is save, finish, redo, restore or complete.");
        if (Commands is not null && (Action != "redo" || Part is not > 0))
            return T("commands는 단계 번호(part), redo와 함께 보냅니다.", "Send commands with the action redo and a task's number as the part.");
        if (Commands?.Count > MaxCommands || Commands?.Exists(command => !IsCommand(command)) == true)
        {
            return T(
                $"명령은 {MaxCommands}개까지, 명령과 입력은 각각 {MaxInputLength}자까지입니다.",
                $"A task can have {MaxCommands} commands, each with up to {MaxInputLength} characters, and as many of input.");
        }

        if (Clean(Title) is { Length: 0 or > InstructorLab.TitleMaxLength })
            return T(
                $"제목을 {InstructorLab.TitleMaxLength}자 이내로 입력하세요.", $"Enter a title of up to {InstructorLab.TitleMaxLength} characters.");
        if (Section is not null && !course.Full.Course.Sections.Any(section => section.Id == Section))
            return T("코스에 없는 절입니다.", "The course has no such section.");
        if (Minutes is < MinMinutes or > MaxMinutes)
            return T($"소요 시간은 {MinMinutes}분에서 {MaxMinutes}분까지입니다.", $"The duration must be {MinMinutes} to {MaxMinutes} minutes.");
        if (Clean(RunsWith)?.Length > MaxProgramLength)
            return T($"프로그램 이름은 {MaxProgramLength}자까지입니다.", $"A program's name can have up to {MaxProgramLength} characters.");
        if (Brokers is < 1 or > LabRecording.MaxBrokers)
            return T($"브로커는 1대에서 {LabRecording.MaxBrokers}대까지입니다.", $"A lab has 1 to {LabRecording.MaxBrokers} brokers.");
        if (Points is < 1 or > MaxPoints)
            return T($"배점은 1에서 {MaxPoints}까지의 정수입니다.", $"Points must be a whole number from 1 to {MaxPoints}.");
        if (Clean(Page)?.Length > MaxTextLength || Clean(Ask)?.Length > MaxTextLength)
            return T($"글은 {MaxTextLength}자까지 쓸 수 있습니다.", $"A text can have up to {MaxTextLength} characters.");
        return ValidateChoices() ?? ValidateAnswers();
    }

    /// <summary>A form sends all its texts, and one from the YAML may be longer than the form allows.</summary>
    public RecordingChange WithoutUnchangedTexts(LabRecording shown) => this with
    {
        Page = Clean(Page) == shown.Page ? null : Page,
        Ask = Clean(Ask) == shown.Parts[Part ?? shown.Open].Ask ? null : Ask,
    };

    public LabRecording ApplyTo(LabRecording recording)
    {
        foreach (var answer in Answers ?? []) recording = answer.ApplyTo(recording);
        int index = Part ?? recording.Open;
        var part = recording.Parts[index];
        var questions = Questions?.Select(question => new ValueQuestion(Clean(question.Ask), Clean(question.Answer)));
        part = part with
        {
            Ask = Clean(Ask) ?? part.Ask,
            Points = Points ?? part.Points,
            ShowsRequirements = ShowsRequirements ?? part.ShowsRequirements,
            Choices = Checks ?? part.Choices,
            Facts = Facts?.ToDictionary(fact => fact.Key, fact => Clean(fact.Value)) ?? part.Facts,

            // An empty row between others stays, so that the rows do not move while the author types.
            Questions = questions?.Reverse().SkipWhile(question => question is ("", "")).Reverse().ToList() ?? part.Questions,
        };
        return recording.WithPart(index, part) with
        {
            Title = Clean(Title) ?? recording.Title,
            Section = Section ?? recording.Section,
            Minutes = Minutes ?? recording.Minutes,
            Page = Clean(Page) ?? recording.Page,
            RunsWith = Clean(RunsWith) is "" ? null : Clean(RunsWith) ?? recording.RunsWith,
            HasOwnNames = OwnNames ?? recording.HasOwnNames,
        };
    }

    /// <summary>The task's actions with the changed commands.</summary>
    public List<UserAction>? EditActions(RecordedPart part) => Commands is null ? null : CommandEdits.Apply(
        part, Commands.ConvertAll(command => new CommandText(Clean(command.Run), SaveLab.Normalize(command.Input).TrimEnd('\n'))));

    private static bool IsCommand(CommandText? command) =>
        command is { Run.Length: <= MaxInputLength, Input: null or { Length: <= MaxInputLength } };

    [return: System.Diagnostics.CodeAnalysis.NotNullIfNotNull(nameof(text))]
    private static string? Clean(string? text) => text is null ? null : SaveLab.Normalize(text).Trim();

    private static bool IsLine(string? text) => text is { Length: <= MaxLineLength };

    private string? ValidateAnswers()
    {
        static bool IsValid(RowAnswer? answer) => answer is
        {
            Check: not null,
            Accepts: null or RowAnswer.Listed or RowAnswer.Without or CheckChoice.Any,
            AtLeast: null or (>= 0 and <= MaxNumber),
            AtMost: null or (>= 0 and <= MaxNumber),
        };
        if (Answers is null) return null;
        bool areValid = Answers.Count <= MaxChoices * LabRecording.MaxTasks && Answers.TrueForAll(IsValid)
            && !Answers.Exists(answer => answer.AtLeast > answer.AtMost);
        return areValid ? null : T(
            "범위는 0 이상의 정수로 입력하세요. 최솟값이 최댓값보다 클 수 없습니다.", "Enter whole numbers from 0, with the minimum not above the maximum.");
    }

    private string? ValidateChoices()
    {
        static bool IsValid(CheckChoice? choice) =>
            choice is { Number: null or (>= 0 and <= MaxNumber), UpTo: null or (>= 0 and <= MaxNumber) }
            && (choice.Comparison is null or CheckChoice.Any || Amount.Words.ContainsKey(choice.Comparison));
        if (Checks is not null && (Checks.Count > MaxChoices || !Checks.All(check => IsLine(check.Key) && IsValid(check.Value))))
            return T("검사에는 비교 방법과 0 이상의 정수를 지정하세요.", "A check needs a comparison and a whole number of 0 or more.");

        bool areValid = (Facts?.Count ?? 0) <= MaxQuestions && (Questions?.Count ?? 0) <= MaxQuestions
            && (Facts ?? []).All(fact => IsLine(fact.Key) && IsLine(fact.Value))
            && (Questions ?? []).TrueForAll(question => IsLine(question?.Ask) && IsLine(question?.Answer));
        return areValid ? null : T(
            $"질문은 한 단계에 종류별로 {MaxQuestions}개까지, 질문과 정답은 {MaxLineLength}자까지입니다.",
            $"A task can have {MaxQuestions} questions of each kind, with texts and answers of up to {MaxLineLength} characters.");
    }
}
