using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Exams.Live.Pages;
using KafkaQuiz.Web.Features.Exams.Pages;
using KafkaQuiz.Web.Features.Exams.Parts;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Features.Exams.Retakes;
using KafkaQuiz.Web.Features.Exams.Rooms;
using KafkaQuiz.Web.Features.Exams.Sittings;
using KafkaQuiz.Web.Features.Exams.WaitingRooms;
using KafkaQuiz.Web.Features.Grades;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Quizzes.Pages;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Assignments.Pages;

/// <summary>The pages of assignments: their form, and the button by which a learner begins one.</summary>
internal static class AssignmentPages
{
    /// <summary>In the address of the class: the assignment whose results were just released.</summary>
    public const string ReleasedParameter = "released";

    /// <summary>In the address of the class: the assignment that was just closed.</summary>
    public const string ClosedParameter = "closed";

    /// <summary>In the address of the class: each assignment that was just saved with a deadline in the past.</summary>
    public const string OverdueParameter = "overdue";

    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/assignments/new", ShowNewAsync);
        classes.MapPost("{id:guid}/assignments", CreateAsync).PreviewLosses().TakeOnce();
        classes.MapGet("{id:guid}/assignments/{assignment:guid}", ShowAsync);
        classes.MapPost("{id:guid}/assignments/{assignment:guid}", ChangeAsync).PreviewLosses();
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/publish", PublishAsync).PreviewLosses();
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/delete", DeleteAsync).PreviewLosses();
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/start", StartAsync).RequireRateLimiting(RateLimits.Costly).Queued();
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/try", TryAsync);
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/close", CloseAsync);
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/release", ReleaseAsync);
        PrintPages.Map(classes);
        Counting.PracticeOfferEndpoints.MapPages(classes);
        SittingPages.Map(classes);
        WaitingRoomEndpoints.MapPages(classes);
        classes.MapGet("{id:guid}/questions", ShowQuestionAsync).WithholdKeysFromExaminees();
    }

    /// <summary>Where an assignment is; what is done with it has its address below.</summary>
    public static string Address(Assignment assignment) => $"{ClassPages.Address(assignment.ClassId)}/assignments/{assignment.Id}";

    /// <summary>Where an instructor sees a question with its answer, before it is picked.</summary>
    public static string QuestionAddress(Guid id, string question) => $"{ClassPages.Address(id)}/questions?question={Uri.EscapeDataString(question)}";

    /// <summary>Whether learners are already late or missing. Offline work is usually entered after its date, and is never missing.</summary>
    public static bool IsOverdue(Assignment assignment, DateTimeOffset now) =>
        assignment.Kind != AssignmentKind.Offline && (assignment.DueAt <= now || assignment.ClosesAt <= now);

    /// <summary>A past deadline may be intended, so it is saved. It may also be a mistyped year, so the next page warns of it.</summary>
    private static SeeOther Saved(Assignment assignment, TimeProvider time)
    {
        var now = time.GetUtcNow();
        if (IsOverdue(assignment, now)) return WarnOfOverdue([assignment]);

        // The next page is one that lists it.
        return new(ClassPages.Address(assignment.ClassId) + (Teaching.Overview.CurrentWork.IsFarAhead(assignment, now) ? "/schedule" : ""));
    }

    private static SeeOther WarnOfOverdue(List<Assignment> overdue) =>
        new(ClassPages.Address(overdue[0].ClassId) + "?" + string.Join('&', overdue.Select(saved => $"{OverdueParameter}={saved.Id}")));

    private static async Task<IResult> ShowNewAsync(
        HttpContext http,
        Guid id,
        string? what,
        string? review,
        ClassAccess access,
        KafkaQuizDbContext database,
        CurrentCourse course,
        ShowAssignmentForm page,
        TimeProvider time,
        CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Manage, cancellationToken) is not { } seat) return TypedResults.NotFound();
        var assignments = await database.Set<Assignment>().AsNoTracking().Where(row => row.ClassId == id).ToListAsync(cancellationToken);
        var form = Fresh(seat, what, new ClassPeriods(new ClassCalendar(seat.Class), assignments), time.GetUtcNow());
        return page.Show(http, seat, null, ReviewQuiz.Prefill(form, review, course.Content), []);
    }

    private static async Task<IResult> ShowQuestionAsync(
        HttpContext http, Guid id, string? question, ClassAccess access, BankAccess banks, ExamineeKeys keys, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Manage, cancellationToken) is not { } seat) return TypedResults.NotFound();
        var content = await banks.ContentAsync(http.User, question, id, cancellationToken);
        var withheld = await keys.WithheldAsync(http.User, cancellationToken);
        var found = question is null ? content.Questions.FirstOrDefault(first => !withheld.Contains(first.Id)) : content.Question(question);
        if (found is null) return TypedResults.NotFound();
        var bank = content.IsExamOnly(found.Id) ? content.ExamQuestions : content.Bank(found.Section);
        return QuestionPreview.Render(new() { Seat = seat, Question = found, Bank = bank });
    }

    private static async Task<IResult> CreateAsync(
        HttpContext http, Guid id, IFormCollection form, EditAssignment edit, ClassAccess access, ShowAssignmentForm page,
        AssignSeveral several, TimeProvider time, CancellationToken cancellationToken)
    {
        var typed = Read(AssignmentPreset.Apply(form));
        if (form.ContainsKey(QuestionPicks.Field)) return await page.OfNewAsync(http, id, typed, []);

        bool isExam = form[AssignmentPreset.Field] == AssignmentPreset.Exam.Key;
        if (!isExam && form.ContainsKey(Workshops.KeepOpenField)
            && await access.FindAsync(http.User, id, ClassAct.Manage, cancellationToken) is { } workshop)
        {
            typed = Workshops.KeepOpen(typed, workshop.Class);
        }

        var ticked = form["what"].Count > 1
            ? ExamPartsForm.CombineLabs([.. form["what"].Distinct().Select(what => typed with { What = what })])
            : [typed];
        if (isExam) ticked = ticked.ConvertAll(AssignmentPreset.ToChapterExam);
        if (ticked.Count > 1)
        {
            var answer = await several.HandleAsync(http.User, id, ticked, cancellationToken);
            if (answer is not List<Assignment> created) return await page.OfNewAsync(http, id, typed, answer.Errors ?? []);
            if (created.FindAll(saved => IsOverdue(saved, time.GetUtcNow())) is [_, ..] overdue) return WarnOfOverdue(overdue);
            // On Work, each of them can be given its own dates.
            return new SeeOther($"{ClassPages.Address(id)}/schedule?created={created.Count}");
        }

        typed = ticked[0];
        return await edit.HandleAsync(http.User, id, null, typed, cancellationToken) switch
        {
            Assignment saved => Saved(saved, time),
            FormErrors errors => await page.OfNewAsync(http, id, typed, errors),
            Missing => TypedResults.NotFound(),
        };
    }

    /// <summary>Instructors share this address, so members who may not edit the assignment are sent to their own view of it.</summary>
    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, Guid assignment, ClassAccess access, MemberWork work, ShowAssignmentForm page,
        CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.See, cancellationToken) is not { Manages: false, Member: { } member } seat)
            return await page.OfStoredAsync(http, id, assignment, null, []);
        if (await work.HandleAsync(http.User, id, assignment, member.Id, cancellationToken) is not { } own) return TypedResults.NotFound();
        return new SeeOther(Address(own.Assignment) + (seat.IsStaff ? "/overview" : $"/members/{member.Id}"));
    }

    private static async Task<IResult> ChangeAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, EditAssignment edit, ShowAssignmentForm page,
        TimeProvider time, CancellationToken cancellationToken)
    {
        if (form.ContainsKey(QuestionPicks.Field)) return await page.OfStoredAsync(http, id, assignment, Read(form), []);

        return await edit.HandleAsync(http.User, id, assignment, ReadChanges(form), cancellationToken) switch
        {
            Assignment saved => Saved(saved, time),
            FormErrors errors => await page.OfStoredAsync(http, id, assignment, Read(form), errors),
            Missing => TypedResults.NotFound(),
        };
    }

    /// <summary>The button of a list, or the one that takes an assignment back to a draft. The form of a draft publishes it with what was typed there.</summary>
    private static async Task<IResult> PublishAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, EditAssignment edit, ShowAssignmentForm page,
        TimeProvider time, CancellationToken cancellationToken) =>
        await edit.HandleAsync(http.User, id, assignment, AssignmentForm.ToBe(draft: form["to"] == "draft"), cancellationToken) switch
        {
            Assignment saved => Saved(saved, time),
            FormErrors errors => await page.OfStoredAsync(http, id, assignment, null, errors),
            Missing => TypedResults.NotFound(),
        };

    private static async Task<IResult> DeleteAsync(
        HttpContext http, Guid id, Guid assignment, EditAssignment edit, ShowAssignmentForm page, CancellationToken cancellationToken) =>
        await edit.DeleteAsync(http.User, id, assignment, cancellationToken) switch
        {
            Assignment => new SeeOther(ClassPages.Address(id)),
            FormErrors errors => await page.OfStoredAsync(http, id, assignment, null, errors),
            Missing => TypedResults.NotFound(),
        };

    private static async Task<IResult> StartAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, StartAssignment start, Scoped<WaitingRoom> rooms,
        TimeProvider time, CancellationToken cancellationToken)
    {
        var attempt = Attempt(form, time);
        var answer = await start.HandleAsync(
            http.User, id, assignment, attempt, form["accessCode"], http.Connection.RemoteIpAddress, cancellationToken);
        if (answer is FormErrors && await WaitingRoomEndpoints.BackIfEarlyAsync(http, id, assignment, form, rooms) is { } room)
            return room;
        if (answer.Errors?.Of("accessCode") is not { } error) return Begun(http, id, answer);
        return AccessCodePage.Render(new()
        {
            ClassId = id,
            AssignmentId = assignment,
            AttemptId = attempt,
            Error = error,
        }, StatusCodes.Status422UnprocessableEntity);
    }

    private static async Task<IResult> TryAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, TryAssignment tries, TimeProvider time, CancellationToken cancellationToken) =>
        Begun(http, id, await tries.HandleAsync(http.User, id, assignment, Attempt(form, time), cancellationToken));

    /// <summary>The id that the page gave the new attempt.</summary>
    private static Guid Attempt(IFormCollection form, TimeProvider time) => Guid.TryParse(form["attempt"], out var given) ? given : Guid.CreateVersion7(time.GetUtcNow());

    private static IResult Begun(HttpContext http, Guid classId, ClassAnswer<BegunWork> answer) => answer switch
    {
        BegunWork { Attempt: { } begun } => new SeeOther(AttemptPages.Beginning(http, begun)),
        BegunWork { Lab: { } lab } => new SeeOther(LabPages.Address(lab)),
        FormErrors errors => NotStarted.Render(
            new() { Why = errors.Of("") ?? "", ClassAddress = ClassPages.Address(classId) }, StatusCodes.Status422UnprocessableEntity),
        _ => TypedResults.NotFound(),
    };

    private static async Task<IResult> CloseAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, CloseAssignment close, ShowLivePage page,
        CancellationToken cancellationToken)
    {
        if (form["to"] == LivePages.Chosen) return await SubmitSelectedAsync(http, id, assignment, form, close, page);
        if (!(await close.HandleAsync(http.User, id, assignment, cancellationToken)).IsDone) return TypedResults.NotFound();
        return new SeeOther(LivePages.Back(form, id, assignment, $"{ClassPages.Address(id)}?{ClosedParameter}={assignment}"));
    }

    private static async Task<IResult> SubmitSelectedAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, CloseAssignment close, ShowLivePage page)
    {
        var selected = LivePages.Members(form);
        var submitted = await close.HandInAsync(http.User, id, assignment, selected, http.RequestAborted);
        if (submitted is not int count) return TypedResults.NotFound();
        if (selected.Count == 0) return await page.AskForSelectionAsync(http, id, assignment);

        string live = $"{LivePages.Address(id, assignment)}?{LivePages.SubmittedParameter}={count}";
        return new SeeOther(LivePages.AsShown(live, form));
    }

    private static async Task<IResult> ReleaseAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, ReleaseResults release, CloseAssignment close,
        CancellationToken cancellationToken)
    {
        if (!(await release.HandleAsync(http.User, id, assignment, form["releaseLevel"], cancellationToken)).IsDone)
            return TypedResults.NotFound();
        if (form.ContainsKey(ReleaseNow.CloseField)) await close.HandleAsync(http.User, id, assignment, cancellationToken);
        return new SeeOther($"{ClassPages.Address(id)}?{ReleasedParameter}={assignment}");
    }

    /// <summary>What is offered for a new assignment. Offline work has no due time by itself.</summary>
    private static AssignmentForm Fresh(ClassSeat seat, string? what, ClassPeriods periods, DateTimeOffset now)
    {
        var form = AssignmentForm.Fresh(now, Zone(seat)) with { What = what, Attempts = AssignmentPreset.Homework.Attempts };
        if (periods.GetWorkshopDay(now) is { } day) form = form with { DueAt = $"{day:O}T23:59" };
        return what == AssignmentForm.Offline ? form with { DueAt = "", Release = AssignmentTexts.Key(ResultRelease.AtOnce) } : form;
    }

    private static TimeZoneInfo Zone(ClassSeat seat) => ReaderZone.Find(seat.Class.TimeZone)!;

    /// <summary>What the fields of the form say of an assignment that is in force.</summary>
    public static IEnumerable<(string Names, string? Value)> Shown(ClassSeat seat, Assignment assignment)
    {
        var form = AssignmentForm.Of(assignment, Zone(seat));
        return
        [
            ("title", form.Title), ("opensAt", form.OpensAt), ("dueAt", form.DueAt), ("closesAt", form.ClosesAt), ("attempts", form.Attempts), ("counting", form.Counting),
            ("weight", form.Weight), ("lateHours latePercent", ShownFields.Text([.. form.Late!.Select(step => step.Hours), .. form.Late!.Select(step => step.Percent)])),
            ("minutes", form.Minutes), ("release", form.Release), ("releaseAt", form.ReleaseAt), ("evidence", ShownFields.Text(form.Evidence!)), ("maxPoints", form.MaxPoints),
            ("releaseLevel", form.ReleaseLevel),
            ("category", TotalSettings.GetCategoryName(assignment, seat.Class)), ("bonus", form.Bonus),
            ("alwaysCounts", form.AlwaysCounts == true ? "1" : ""), (QuizPlanForm.Field, form.Questions?.Key),
            ("accessCode", form.Options.AccessCode), ("audienceGroup", form.Options.Group), ("audienceTeam", form.Options.Team),
            ("closedBook", assignment.IsClosedBook ? "1" : ""), ($"{ExamNetworks.Field} ownNetwork", assignment.AllowedNetworks),
            (RetakeForm.DaysField, form.Retakes.AfterDays), (RetakeForm.BelowField, form.Retakes.Below),
            (ExamPartsForm.WeightField, ShownFields.Text(form.Parts?.Parts.Select(part => part.Weight) ?? [])),
        ];
    }

    /// <summary>What somebody changed in the form. The many fields of a plan are one thing.</summary>
    private static AssignmentForm ReadChanges(IFormCollection form)
    {
        var changed = Read(form.Changes());
        return changed.Questions?.Key == form[ShownFields.Prefix + QuizPlanForm.Field].ToString() ? changed with { Questions = null } : changed;
    }

    private static AssignmentForm Read(IFormCollection form) => new(
        form["what"], form["title"], form["opensAt"], form["dueAt"], form["closesAt"], form["attempts"], form["counting"], form["weight"],
        form.ContainsKey("lateHours") ? [.. form["lateHours"].Zip(form["latePercent"])] : null)
    {
        Questions = form.ContainsKey(QuizParts.Sent) ? ReadPlan(form) : null,
        Options = new(form["accessCode"], form["audienceGroup"], form["audienceTeam"])
        {
            ClosedBook = form.ContainsKey("closedBook") ? form["closedBook"].Contains("1") : null,
            AllowedNetworks =
                form.ContainsKey(ExamNetworks.Field) ? ShownFields.Text([form[ExamNetworks.Field], form["ownNetwork"]]) : null,
        },
        Parts = form.ContainsKey(ExamPartsForm.WeightField)
            ? new([.. form[ExamPartsForm.LabField].OfType<string>().Zip(form[ExamPartsForm.WeightField])])
            : null,
        Retakes = new(form[RetakeForm.DaysField], form[RetakeForm.BelowField]),
        Minutes = form["minutes"],
        Release = form["release"],
        ReleaseAt = form["releaseAt"],
        ReleaseLevel = form["releaseLevel"],
        WithholdAgain = form["withholdAgain"] == "1" ? true : null,
        Evidence = form.ContainsKey("evidence") ? [.. form["evidence"].OfType<string>()] : null,
        RefusesUnusableEvidence = form.ContainsKey("evidence"),
        MaxPoints = form["maxPoints"],
        Category = form["category"],
        Bonus = form["bonus"],
        KeepPoints = form["keepPoints"] == "1",
        AlwaysCounts = form.ContainsKey("alwaysCounts") ? form["alwaysCounts"].Any(value => value == "1") : null,
        // The button that was pressed.
        Draft = form.ContainsKey("draft") ? form["draft"] == "1" : null,
    };

    private static QuizPlanForm ReadPlan(IFormCollection form)
    {
        List<(string Scope, string? Count)> parts =
        [
            .. from name in form.Keys
               where name.StartsWith(QuizParts.Draw, StringComparison.Ordinal)
               select (name[QuizParts.Draw.Length..], (string?)form[name]),
        ];

        // A newly picked question has no number yet, and comes last.
        List<string> picked = [.. form["pick"].OfType<string>().Distinct(StringComparer.Ordinal)
            .OrderBy(id => TypedNumber.Read(form[OrderAndPoints.Number + id].ToString()) ?? decimal.MaxValue)];

        // The points of what was just taken out of the quiz are still in the form.
        var drawn = parts.Where(part => TypedNumber.Read(part.Count ?? "") > 0).Select(part => part.Scope);
        return new(parts, picked, [.. form["level"].OfType<string>()], [.. form["kind"].OfType<string>()])
        {
            FixedOrder = form[OrderAndPoints.FixedOrder] == "1",
            ExamPool = form[QuizParts.ExamPoolField].ToString() switch { "1" => true, "0" => false, _ => null },
            Points = picked.Union(drawn).ToDictionary(entry => entry, entry => (string?)form[OrderAndPoints.Points + entry]),
        };
    }
}
