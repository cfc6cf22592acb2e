using System.Globalization;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Exams;
using KafkaQuiz.Web.Features.Exams.Parts;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Features.Exams.Retakes;
using KafkaQuiz.Web.Features.Grades;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>An assignment as an instructor types it. What is null stays as it is; empty takes it away.</summary>
/// <param name="What">
/// <c>quiz:4</c> for the quiz of chapter 4, <c>lab:six-partitions</c> for a lab, <see cref="Composed"/> for a quiz of <see cref="Questions"/>, <see cref="Offline"/>. Fixed once the
/// assignment is made.
/// </param>
/// <param name="Title">The instructor's own title.</param>
/// <param name="OpensAt">By the clock of the class.</param>
/// <param name="DueAt">By the clock of the class.</param>
/// <param name="ClosesAt">By the clock of the class; empty: with the due time.</param>
/// <param name="Attempts">Whole number; empty or 0: as many as one likes.</param>
/// <param name="Counting"><c>best</c>, <c>last</c> or <c>mean</c>.</param>
/// <param name="Weight">Beside those of the other assignments.</param>
/// <param name="Late">What late work earns: hours and hundredths, each as typed; empty pairs are left out.</param>
public sealed record AssignmentForm(
    string? What, string? Title, string? OpensAt, string? DueAt, string? ClosesAt, string? Attempts, string? Counting, string? Weight,
    IReadOnlyList<(string? Hours, string? Percent)>? Late)
{
    /// <summary>What <see cref="What"/> says of a quiz whose questions the instructor chooses.</summary>
    public const string Composed = "questions";

    /// <summary>What it says of work that is done elsewhere, whose grades people give.</summary>
    public const string Offline = "offline";

    private const int MostAttempts = 100;
    private const int MostWeight = 1000;
    private const int MostHours = 24 * 366;
    private const int MostMinutes = 24 * 60;

    /// <summary>What a composed quiz asks.</summary>
    public QuizPlanForm? Questions { get; init; }

    /// <summary>How long an attempt lasts, whole minutes; empty or 0: as long as the assignment is open.</summary>
    public string? Minutes { get; init; }

    /// <summary>When learners see results of a quiz: <c>at-once</c>, <c>when-closed</c>, <c>at-time</c> or <c>by-hand</c>.</summary>
    /// <remarks>Empty in a new assignment leaves it to <see cref="ExamDefaults"/>.</remarks>
    public string? Release { get; init; }

    /// <summary>The time of <c>at-time</c>, by the clock of the class.</summary>
    public string? ReleaseAt { get; init; }

    /// <summary>What the release of a quiz shows: <c>score</c>, <c>answers</c> or <c>keys</c>.</summary>
    public string? ReleaseLevel { get; init; }

    /// <summary>Whether results that are out are withheld again until <see cref="Release"/> says; null keeps them released.</summary>
    public bool? WithholdAgain { get; init; }

    /// <summary>True for the API: a program that does not know <see cref="WithholdAgain"/> cannot be asked, and expects keys to stop showing.</summary>
    internal bool WithholdsIfUnclear { get; init; }

    /// <summary>Whether a lab is a practical exam; null to decide by its time limit.</summary>
    internal bool? IsPracticalExam { get; init; }

    /// <summary>Kinds of evidence that count for a lab: <c>practice-cluster</c>, <c>own-cluster</c>, <c>self-reported</c>; empty texts are left out.</summary>
    public IReadOnlyList<string>? Evidence { get; init; }

    /// <summary>Its access code and its audience.</summary>
    public ExamOptionsForm Options { get; init; } = ExamOptionsForm.Unchanged;

    /// <summary>The labs of a practical exam, beginning with that of <see cref="What"/>.</summary>
    public ExamPartsForm? Parts { get; init; }

    /// <summary>Whether and when a failed exam can be taken again.</summary>
    public RetakeForm Retakes { get; init; } = RetakeForm.Unchanged;

    /// <summary>Full marks of offline work; empty for 100.</summary>
    public string? MaxPoints { get; init; }

    /// <summary>Whether the total never leaves it out, though the class drops the lowest results.</summary>
    public bool? AlwaysCounts { get; init; }

    /// <summary>Whether a new <see cref="MaxPoints"/> keeps the points that were entered; otherwise it keeps their percentages.</summary>
    public bool KeepPoints { get; init; }

    /// <summary>The name of its category; empty for none.</summary>
    public string? Category { get; init; }

    /// <summary>The points that full marks add to the total, which makes it extra credit; empty or 0 for weighted work.</summary>
    public string? Bonus { get; init; }

    /// <summary>Whether only the staff of the class sees it. A new assignment is published at once where this is left out.</summary>
    public bool? Draft { get; init; }

    /// <summary>Whether attempts that run may be over at once by the new times. A program means what it says; a person may have typed another day.</summary>
    public bool MayEndAttempts { get; init; }

    /// <summary>Whether it may say what late work earns and take none, which helps learners with an extension alone. A person will have forgotten until when it is taken.</summary>
    public bool MayTakeNoLateWork { get; init; }

    /// <summary>Whether an <see cref="EvidenceWarning"/> is an error, as it is on the page.</summary>
    internal bool RefusesUnusableEvidence { get; init; }

    /// <summary>Publishes an assignment, or takes it back to a draft. All else stays as it is.</summary>
    internal static AssignmentForm ToBe(bool draft) => new(null, null, null, null, null, null, null, null, null) { Draft = draft };

    /// <summary>A kind and a scope as <see cref="What"/> has them.</summary>
    internal static string FormatWhat(AssignmentKind kind, string? scope) => kind switch
    {
        AssignmentKind.Lab => "lab:" + scope,
        AssignmentKind.Quiz => Composed,
        AssignmentKind.Offline => Offline,
        _ => "quiz:" + scope,
    };

    /// <summary>An assignment as its form shows it.</summary>
    internal static AssignmentForm Of(Assignment assignment, TimeZoneInfo zone) => new(
        FormatWhat(assignment.Kind, assignment.Scope),
        assignment.Title,
        ClassTime.Write(assignment.OpensAt, zone), ClassTime.Write(assignment.DueAt, zone),
        assignment.ClosesAt == assignment.DueAt ? "" : ClassTime.Write(assignment.ClosesAt, zone),
        assignment.Attempts == 0 ? "" : assignment.Attempts.ToString(CultureInfo.InvariantCulture), AssignmentTexts.Key(assignment.Counting),
        AssignmentTexts.Weight(assignment.Weight),
        [.. LateCredit.Steps(assignment.LateCredit).Select(step => ((string?)step.Hours.ToString(CultureInfo.InvariantCulture), (string?)step.Percent.ToString(CultureInfo.InvariantCulture)))])
    {
        Questions = assignment.Kind == AssignmentKind.Quiz ? QuizPlanForm.From(assignment) : null,
        Minutes = assignment.Minutes == 0 ? "" : assignment.Minutes.ToString(CultureInfo.InvariantCulture),
        Options = ExamOptionsForm.From(assignment),
        Parts = ExamPartsForm.From(assignment),
        Retakes = RetakeForm.From(assignment),
        Release = AssignmentTexts.Key(assignment.Release),
        ReleaseAt = ClassTime.Write(assignment.TypedReleaseAt, zone),
        ReleaseLevel = ReleaseLevelTexts.Key(assignment.ReleaseLevel),
        Evidence = [.. Enum.GetValues<LabEvidence>().Where(assignment.Accepts).Select(kind => AssignmentTexts.Key(kind))],
        MaxPoints = assignment.FullMarks.ToString("0.##", CultureInfo.InvariantCulture),
        AlwaysCounts = assignment.AlwaysCounts,
        Bonus = assignment.Bonus == 0 ? "" : GradeTexts.Number(assignment.Bonus / 100m),
    };

    /// <summary>What is offered for a new assignment: due in a week, at the end of the day.</summary>
    internal static AssignmentForm Fresh(DateTimeOffset now, TimeZoneInfo zone) => new(
        null, "", "", TimeZoneInfo.ConvertTime(now.AddDays(7), zone).ToString("yyyy-MM-dd'T'23:59", CultureInfo.InvariantCulture), "", "", "best", "1", [])
    {
        Minutes = "",
        Release = "",
        ReleaseAt = "",
        // What the server saw itself. Who takes what learners send ticks it.
        Evidence = [AssignmentTexts.Key(LabEvidence.PracticeCluster), AssignmentTexts.Key(LabEvidence.OwnCluster)],
    };

    /// <summary>Writes the form into an assignment.</summary>
    /// <param name="assignment">A new one, or one that is changed.</param>
    /// <param name="isNew">Whether it says here what is to be done.</param>
    /// <param name="zone">That of the class.</param>
    /// <returns>What is wrong with it.</returns>
    internal FormErrors Fill(Assignment assignment, bool isNew, CourseContent content, TimeZoneInfo zone)
    {
        var errors = new FormErrors();
        if (isNew && !FillWhat(assignment, content)) errors["what"] = T("과제로 낼 퀴즈나 실습을 목록에서 선택해 주세요.", "Choose a chapter quiz or a lab to assign.");
        if (ClassForm.ReadOptional(Title ?? assignment.Title, out var fault) is { } title) assignment.Title = title;
        else errors["title"] = fault;
        var timesBefore = (assignment.DueAt, assignment.ClosesAt);
        bool closesWhenDue = assignment.ClosesAt == assignment.DueAt;
        assignment.OpensAt = Moment("opensAt", OpensAt, assignment.OpensAt, zone, errors);
        assignment.DueAt = Moment("dueAt", DueAt, assignment.DueAt, zone, errors);
        assignment.ClosesAt = Moment("closesAt", closesWhenDue ? ClosesAt ?? "" : ClosesAt, assignment.ClosesAt, zone, errors) ?? assignment.DueAt;
        // New times are the plan from now on, also after "Close now".
        if (timesBefore != (assignment.DueAt, assignment.ClosesAt)) assignment.ClosedEarlyAt = null;
        if (assignment.ClosesAt < assignment.DueAt)
            errors["closesAt"] = T("지각 제출 마감은 마감 이후여야 합니다. 지각 제출을 받지 않으려면 비워 두세요.", "“Late until” must be after the due date. Leave it empty if you do not accept late work.");
        if (assignment.OpensAt >= (assignment.ClosesAt ?? DateTimeOffset.MaxValue))
            errors["opensAt"] = T("시작 일시는 마감 일시보다 빨라야 합니다.", "The opening time must be before the due date.");
        if (Attempts is not null) assignment.Attempts = Whole("attempts", Attempts, "번", 0, MostAttempts, errors) ?? 0;
        if (Counting is not null)
        {
            if (Enum.GetValues<AttemptCounting>().Cast<AttemptCounting?>().FirstOrDefault(one => AssignmentTexts.Key(one!.Value) == Counting) is { } counting) assignment.Counting = counting;
            else errors["counting"] = T("best, last, mean 중 하나여야 합니다.", "Must be best, last or mean.");
        }

        if (Weight is not null)
        {
            if (TypedNumber.Read(Weight) is { } weight && weight is >= 0 and <= MostWeight && decimal.Round(weight, 2) == weight)
                assignment.Weight = (int)(weight * Assignment.WeightUnit);
            else errors["weight"] = T($"비중은 0에서 {MostWeight} 사이의 숫자로 소수 둘째 자리까지 입력할 수 있습니다.", $"The weight must be a number from 0 to {MostWeight}, with up to two decimal places.");
        }

        if (Late is not null)
        {
            assignment.LateCredit = Steps(errors);
            if (!MayTakeNoLateWork && assignment.LateCredit.Length > 0 && assignment.DueAt is not null && assignment.ClosesAt == assignment.DueAt)
                errors.TryAdd("closesAt", T("지각 제출 인정 비율을 설정하려면 지각 제출 마감도 입력해야 합니다. 지각 제출을 받지 않으려면 인정 비율을 비워 두세요.", "You set credit for late work, so also fill in “Late until”. If you do not accept late work, clear the credit."));
        }

        assignment.AlwaysCounts = AlwaysCounts ?? assignment.AlwaysCounts;
        assignment.IsDraft = Draft ?? assignment.IsDraft;
        Parts?.Fill(assignment, isNew, content, errors);
        Retakes.Fill(assignment, errors);
        if (assignment.Kind == AssignmentKind.Lab) FillLab(assignment, isNew, content, zone, errors);
        else FillQuiz(assignment, isNew, content, zone, errors);
        ReleaseResults.FillLevel(assignment, ReleaseLevel, errors);
        if (assignment.Kind == AssignmentKind.Offline) FillOffline(assignment, errors);
        foreach (var ownLab in assignment.GetLabs().Where(OwnLab.IsOwn).Select(content.Lab).OfType<LabDefinition>())
            FillOwnLab(assignment, ownLab, errors);
        ExamPartsForm.Check(assignment, errors);
        // Neither has attempts. Scripts may send what every assignment has, and then read that it is not in force.
        if (assignment.Kind is AssignmentKind.Lab or AssignmentKind.Offline) assignment.Attempts = 0;
        return errors;
    }

    /// <summary>A time limit makes a lab a practical exam. Only then can its results be withheld.</summary>
    private void FillLab(Assignment assignment, bool isNew, CourseContent content, TimeZoneInfo zone, FormErrors errors)
    {
        FillEvidence(assignment, errors);
        if (RefusesUnusableEvidence && EvidenceWarning.Describe(assignment, content) is { } warning) errors.TryAdd("evidence", warning);
        if (IsPracticalExam == false) assignment.Minutes = 0;
        else if (Minutes is not null) assignment.Minutes = Whole("minutes", Minutes, "분", 0, MostMinutes, errors) ?? 0;

        if (assignment.IsPracticalExam())
        {
            FillQuiz(assignment, isNew, content, zone, errors);
            return;
        }

        if (IsPracticalExam == true) errors.TryAdd("minutes", T("실기 시험의 제한 시간을 입력해 주세요.", "Enter the time limit of the practical exam."));
        assignment.Release = ResultRelease.AtOnce;
        (assignment.ReleaseAt, assignment.ScheduledReleaseAt, assignment.ReleaseRequestedAt) = (null, null, null);
    }

    private void FillQuiz(Assignment assignment, bool isNew, CourseContent content, TimeZoneInfo zone, FormErrors errors)
    {
        // An attempt that has begun keeps its questions.
        if (assignment.Kind == AssignmentKind.Quiz && (isNew || Questions is not null) && (Questions ?? QuizPlanForm.Empty).Read(content, errors) is { } plan)
            assignment.Questions = plan.Write();
        if (Minutes is not null && assignment.Kind != AssignmentKind.Offline) assignment.Minutes = Whole("minutes", Minutes, "분", 0, MostMinutes, errors) ?? 0;
        var before = (assignment.Release, assignment.TypedReleaseAt);
        if (isNew && string.IsNullOrEmpty(Release)) assignment.Release = DefaultRelease(assignment);
        else if (Release is not null)
        {
            if (Enum.GetValues<ResultRelease>().Cast<ResultRelease?>().FirstOrDefault(one => AssignmentTexts.Key(one!.Value) == Release) is { } release) assignment.Release = release;
            else errors["release"] = T("at-once, when-closed, at-time, by-hand 중 하나여야 합니다.", "Must be at-once, when-closed, at-time or by-hand.");
        }

        assignment.ScheduledReleaseAt =
            assignment.Release == ResultRelease.AtTime ? Moment("releaseAt", ReleaseAt, before.TypedReleaseAt, zone, errors) : null;

        // AssignmentSchedule works out the time of a new setting. EarlierRelease keeps results that are out released.
        if (before != (assignment.Release, assignment.ScheduledReleaseAt)) (assignment.ReleaseAt, assignment.ReleaseRequestedAt) = (null, null);
        if (assignment is { Release: ResultRelease.AtTime, ScheduledReleaseAt: null })
            errors.TryAdd("releaseAt", T("결과를 공개할 시각을 입력해 주세요.", "Enter when to release the results."));
        if (assignment is { Release: ResultRelease.WhenClosed, ClosesAt: null })
            errors["release"] = T("마감이 없는 과제에는 ‘모두 마감된 뒤’를 사용할 수 없습니다. 마감을 설정하거나 다른 공개 시점을 선택해 주세요.", "An assignment without a due date never closes. Set a due date, or choose another release option.");
    }

    private void FillOffline(Assignment assignment, FormErrors errors)
    {
        // The course has no name for it. It has a day at most: nothing opens or closes.
        if (assignment.Title.Length == 0) errors.TryAdd("title", T("제목을 입력해 주세요.", "Enter a title."));
        (assignment.OpensAt, assignment.ClosesAt) = (null, null);
        if (assignment.Release is not (ResultRelease.AtOnce or ResultRelease.ByHand))
            errors["release"] = T("오프라인 과제의 결과는 바로(at-once) 또는 직접(by-hand) 공개합니다.", "Results of offline work are released immediately (at-once) or manually (by-hand).");
        if (MaxPoints is null) return;
        if (string.IsNullOrWhiteSpace(MaxPoints)) assignment.MaxPoints = 0;
        else if (TypedNumber.Points(MaxPoints) is { } points && TypedGrade.CanBeFullMarks(points) && decimal.Round(points, 2) == points) assignment.MaxPoints = (int)(points * 100);
        else errors["maxPoints"] = TypedGrade.FullMarksFault;
    }

    private static void FillOwnLab(Assignment assignment, LabDefinition lab, FormErrors errors)
    {
        // Lists, mails and exports know only the course's names.
        if (assignment.Title.Length == 0)
            assignment.Title = QuestionTexts.Shorten(lab.Title.Shown().ReplaceLineEndings(" "), User.DisplayNameMaxLength);
        if (assignment.Accepts(LabEvidence.PracticeCluster)) return;
        if (lab.IsPracticeOnly)
            errors.TryAdd("evidence", T("이 실습은 연습 클러스터에서만 채점합니다.", "This lab can only be graded on a practice cluster."));
        else if (!assignment.Accepts(LabEvidence.OwnCluster))
            errors.TryAdd("evidence", T("직접 만든 실습은 자가 보고로 제출할 수 없습니다.", "Your own labs cannot be self-reported."));
    }

    /// <summary>
    /// Keys of private questions are not shown at once unless the instructor says so: others may still be about to get them.
    /// </summary>
    private static ResultRelease DefaultRelease(Assignment assignment) =>
        QuizPlan.Read(assignment.Questions).GetBankReferences().Any() ? ExamDefaults.GetSafeRelease(assignment) : ResultRelease.AtOnce;

    private void FillEvidence(Assignment assignment, FormErrors errors)
    {
        if (Evidence is null) return;
        var accepted = Evidence.Where(name => name.Length > 0).ToList();
        var kinds = Enum.GetValues<LabEvidence>();
        if (accepted.Count == 0 || accepted.Exists(name => !kinds.Any(kind => AssignmentTexts.Key(kind) == name)))
        {
            errors["evidence"] = T(
                "practice-cluster, own-cluster, self-reported 가운데 하나 이상을 선택해 주세요.", "Choose at least one of practice-cluster, own-cluster and self-reported.");
            return;
        }

        assignment.RefusedEvidence = kinds.Where(kind => !accepted.Contains(AssignmentTexts.Key(kind))).Sum(kind => 1 << (int)kind);
    }

    private bool FillWhat(Assignment assignment, CourseContent content)
    {
        if (What is Composed or Offline)
        {
            assignment.Kind = What == Offline ? AssignmentKind.Offline : AssignmentKind.Quiz;
            return true;
        }

        if (What?.Split(':', 2) is not [var kind, var scope]) return false;
        (assignment.Kind, assignment.Scope) = (kind == "lab" ? AssignmentKind.Lab : AssignmentKind.ChapterQuiz, scope);
        return kind switch
        {
            "lab" => content.Lab(scope) is not null,
            "quiz" => QuestionDraw.HasScope(content, AttemptKind.ChapterQuiz, scope) && QuestionDraw.Pool(content, AttemptKind.ChapterQuiz, scope).Any(),
            _ => false,
        };
    }

    private static DateTimeOffset? Moment(string field, string? typed, DateTimeOffset? now, TimeZoneInfo zone, FormErrors errors)
    {
        // A form sends back what it showed, without the seconds.
        if (typed is null || (now is not null && typed == ClassTime.Write(now, zone))) return now;
        if (string.IsNullOrWhiteSpace(typed)) return null;
        var read = ClassTime.Read(typed, zone);
        if (read is null) errors[field] = T("날짜와 시각을 2027-03-02 23:59처럼 입력해 주세요.", "Enter a date and time such as 2027-03-02 23:59.");
        return read;
    }

    /// <param name="field">Its name, for the errors.</param>
    /// <param name="typed">As it was typed; empty for none.</param>
    /// <param name="unit">What may stand behind the number.</param>
    /// <param name="least">The least that it may be.</param>
    /// <param name="errors">Told what is wrong.</param>
    internal static int? Whole(string field, string typed, string unit, int least, int most, FormErrors errors)
    {
        if (string.IsNullOrWhiteSpace(typed)) return null;
        if (TypedNumber.Whole(typed, unit) is { } number && number >= least && number <= most) return number;
        errors[field] = T($"{least}에서 {most} 사이의 정수를 입력해 주세요.", $"Enter a whole number from {least} to {most}.");
        return null;
    }

    private string Steps(FormErrors errors)
    {
        var steps = new List<(int Hours, int Percent)>();
        foreach (var (hours, percent) in Late!.Where(step => !string.IsNullOrWhiteSpace(step.Hours) || !string.IsNullOrWhiteSpace(step.Percent)))
        {
            if (Whole("late", hours ?? "", "시간", 1, MostHours, errors) is { } until && Whole("late", percent ?? "", "%", 0, 100, errors) is { } left) steps.Add((until, left));
            else errors.TryAdd("late", T("구간마다 시간과 인정 비율을 모두 입력해 주세요.", "Enter both the hours and the percentage for each step."));
        }

        if (steps.Count > LateCredit.MostSteps || steps.DistinctBy(step => step.Hours).Count() < steps.Count)
            errors["late"] = T($"구간은 {LateCredit.MostSteps}개까지 추가할 수 있으며 시간이 서로 달라야 합니다.", $"You can add up to {LateCredit.MostSteps} steps, each with a different number of hours.");
        return LateCredit.Write(steps);
    }
}
