using System.Security.Cryptography;
using KafkaQuiz.Assessment;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>Begins a practice or a chapter quiz: draws the questions, pins their variants, stores both.</summary>
internal sealed class StartAttempt(
    CurrentCourse course, ShownVariants variants, ShownFigures figures, GradeHistory history, IDatabaseReader database, IDurableWriter writer,
    DeviceLog devices, RecentAttempts recent, PublishedBanks banks, KeptQuestions kept, TimeProvider time)
{
    /// <param name="Id">Chosen by the client; sent twice, it starts one attempt.</param>
    /// <param name="Kind">What is asked.</param>
    /// <param name="Scope">Section (<c>4.3</c>) or chapter (<c>4</c>).</param>
    /// <param name="Feedback">When the learner is told what was right; a chapter quiz always tells at the end.</param>
    internal sealed record Request(Guid Id, AttemptKind Kind, string Scope, FeedbackTiming Feedback)
    {
        /// <summary>The assignment that it is for, and whose; null for an attempt of one's own.</summary>
        public (Guid Assignment, Guid Member)? For { get; init; }

        /// <summary>Why no new attempt may begin for the assignment; null if one may. An attempt in progress goes on all the same.</summary>
        public string? RefusalIfNew { get; init; }

        /// <summary>The points that an instructor set, by question id.</summary>
        public IReadOnlyDictionary<string, decimal> Points { get; init; } = new Dictionary<string, decimal>();

        /// <summary>How many questions a practice asks at most; null for as many as usual.</summary>
        public int? Length { get; init; }
    }

    /// <param name="Run">The attempt itself where it is new.</param>
    internal sealed record Started(Guid Id, RunAttempt? Run);

    /// <param name="Why">In the reader's language.</param>
    internal sealed record Refused(string Why);

    internal readonly union Result(Started, Refused);

    public async Task<Result> HandleAsync(Guid learner, Request request, CancellationToken cancellationToken)
    {
        var content = course.Content;
        if (!QuestionDraw.HasScope(content, request.Kind, request.Scope))
        {
            return new Refused(T(
                "코스에 없는 장이나 절입니다. 코스 화면에서 다시 골라 주세요.", "The course has no such chapter or section. Choose one on the course page."));
        }

        ulong seed = NewSeed();
        var grades = request.Kind.IsQuiz() ? [] : await history.OfAsync(learner, cancellationToken);
        bool isOwnQuiz = request.Kind == AttemptKind.ChapterQuiz;
        var (asked, withheld) = await database.ReadLatestAsync(
            state => state.BatchAsync(
                () => isOwnQuiz
                    ? AskedBefore.ForOwnQuizAsync(state, learner, request.Scope)
                    : AskedBefore.OfAsync(state, learner, request.Scope),
                // A quiz may repeat the questions of an open quiz. Otherwise opening several would leave a short one, which is easy to pass.
                () => request.Kind.IsQuiz()
                    ? QuestionAvailability.HiddenEverywhereAsync(state, learner, request.Id, time.GetUtcNow())
                    : QuestionAvailability.HiddenInPracticeAsync(state, learner, request.Id, time.GetUtcNow())),
            cancellationToken);
        QuestionVariant[] shown = isOwnQuiz
            ? [.. QuestionDraw.DrawOwnQuiz(content, request.Scope, asked, seed, withheld)
                .Select(drawn => variants.Of(drawn.Question, (long)drawn.Seed))]
            : [.. QuestionDraw.Draw(content, request.Kind, request.Scope, grades, asked, seed, withheld, request.Length)
                .Select(question => variants.Draw(question, seed, asked.Seeds(question.Id)))];
        if (shown.Length == 0 && withheld.Count > 0 && QuestionDraw.Pool(content, request.Kind, request.Scope).Any())
        {
            return new Refused(T(
                "이 범위의 문제는 풀고 있는 퀴즈나 시험에도 출제됩니다. 그 결과가 공개된 뒤에 연습하거나 다른 절을 골라 주세요.",
                "These questions are also in an exam or your open quiz. Practise them once its results are out, or choose another section."));
        }

        if (shown.Length == 0)
            return new Refused(T("아직 문제가 준비되지 않았습니다. 다른 절을 골라 주세요.", "There are no questions here yet. Choose another section."));
        return await BeginAsync(learner, request, content, seed, shown, null, cancellationToken);
    }

    /// <summary>Begins an attempt, or an instructor's preview, with the questions of an assignment.</summary>
    public async Task<Result> HandleAsync(Guid learner, Assignment assignment, Request request, CancellationToken cancellationToken)
    {
        var (questions, _, content) = await banks.ForAssignmentAsync(assignment, cancellationToken);
        var (asked, reserved) = await database.ReadLatestAsync(
            state => state.BatchAsync(
                () => AskedBefore.OfAsync(state, learner, request.Scope),
                () => QuestionAvailability.ReservedAsync(state, assignment, time.GetUtcNow())),
            cancellationToken);
        ulong seed = NewSeed();
        var draw = AssignmentDraw.Create(content, assignment, reserved, asked, seed);
        if (draw.Questions.Count == 0)
        {
            string refusal = T(
                "지금은 이 과제에 출제할 수 있는 문제가 없습니다. 강사에게 알려 주세요.",
                "No questions are available for this assignment right now. Please tell your instructor.");
            if (request.For is null) return new Refused(refusal);

            // An attempt in progress has its questions, and goes on.
            request = request with { RefusalIfNew = request.RefusalIfNew ?? refusal };
        }

        QuestionVariant[] shown = [.. draw.Questions.Select(question => variants.Draw(question, seed, asked.Seeds(question.Id)))];
        var result = await BeginAsync(learner, request with { Points = draw.Points }, content, seed, shown, null, cancellationToken);
        if (request.For is not null && result is Started) await kept.KeepAsync(assignment, questions);
        return result;
    }

    /// <summary>Begins an attempt with exactly these variants.</summary>
    internal async Task<Result> BeginAsync(
        Guid learner, Request request, CourseContent content, ulong seed, IReadOnlyList<QuestionVariant> shown, Guid? retryOf,
        CancellationToken cancellationToken)
    {
        // The stored variant is shared by all attempts, so an instructor's points are pinned to the attempt's items instead.
        int?[] points = [.. shown.Select(variant => request.Points.TryGetValue(variant.QuestionId, out decimal set) ? (int?)(set * 100) : null)];
        QuestionVariant[] weighted = [.. shown.Select((variant, at) => ShownVariants.WithPoints(variant, points[at]))];
        var attempt = new Attempt
        {
            Id = request.Id,
            LearnerId = learner,
            Kind = request.Kind,
            Scope = request.Scope,
            Feedback = request.Kind.IsQuiz() ? FeedbackTiming.End : request.Feedback,
            CourseVersion = content.Version,
            Seed = unchecked((long)seed),
            RetryOf = retryOf,
            ItemCount = shown.Count,
            // As it is stored, so that this answer and a later reading of the attempt say the same.
            StartedAt = new DateTimeOffset(UtcInstantConverter.ToStored(time.GetUtcNow())),
            MaxPoints = weighted.Aggregate(Fraction.Zero, (sum, variant) => sum + Fraction.Of(variant.Points)).ToString(),
        };
        var start = new NewAttempt(
            attempt,
            [.. shown.Select((variant, at) => new AttemptItem
            {
                AttemptId = attempt.Id,
                Position = at + 1,
                Points = points[at],
                QuestionId = variant.QuestionId,
                ContentHash = variant.ContentHash,
                Seed = unchecked((long)variant.Seed),
            })],
            [.. shown.Select(variant => new NewShownQuestion(
                variant.ContentHash, unchecked((long)variant.Seed), new Lazy<string>(() => ShownVariants.Write(variant))))],
            [.. figures.Of(shown.Select(variant => content.QuestionByHash(variant.ContentHash)!))]);
        // Only the start of an assignment depends on rules that somebody else may change meanwhile.
        var (outcome, running, owner, added) = request.For is null
            ? await writer.WriteReadCommittedAsync(transaction => AddAsync(transaction, start, request), cancellationToken)
            : await writer.WriteForLearnerAsync(learner, transaction => AddAsync(transaction, start, request), cancellationToken);
        if (added) recent.Remember(attempt.Id, shown);
        if (added && request.For is null) devices.Ignore(attempt.Id);
        if (outcome == AssignedStart.Running) return new Started(running!.Value, null);
        if (outcome != AssignedStart.Allowed) return new Refused(Why(outcome));
        if (request.RefusalIfNew is { } refusal) return new Refused(refusal);
        return owner == learner
            ? new Started(attempt.Id, added ? Fresh(attempt, weighted) : null)
            : new Refused(T("이미 사용한 id입니다. 새 id로 다시 시작해 주세요.", "This id is already in use. Start again with a new one."));
    }

    /// <summary>Adds the attempt; for an assignment only if it may begin now.</summary>
    private static async ValueTask<(AssignedStart Outcome, Guid? Running, Guid Owner, bool Added)> AddAsync(
        IWriteTransaction database, NewAttempt start, Request request)
    {
        var assigned = request.For;
        DateTimeOffset? closesAt = null;
        if (assigned is { } to)
        {
            (var outcome, var running, closesAt) = await AssignmentWrites.MayBeginAsync(database, to.Assignment, to.Member, start.Attempt.StartedAt);
            if (outcome != AssignedStart.Allowed || request.RefusalIfNew is not null) return (outcome, running, default, false);
        }

        var (owner, added) = await AttemptWrites.StartAsync(database, start);
        if (added && assigned is { } place)
        {
            var link = new AssignedAttempt { AttemptId = start.Attempt.Id, AssignmentId = place.Assignment, MemberId = place.Member, ClosesAt = closesAt };
            await AssignmentWrites.BeginAsync(database, link, start.Attempt.StartedAt);
        }

        return (AssignedStart.Allowed, null, owner, added);
    }

    /// <summary>Why an attempt was not begun.</summary>
    internal static string Why(AssignedStart refused) => refused switch
    {
        AssignedStart.NotOpenYet => T("아직 시작할 수 없는 과제입니다. 수업 화면에서 시작 시각을 확인하세요.", "This assignment is not open yet. See the class page for its opening time."),
        AssignedStart.Closed => T("마감된 과제입니다. 사정이 있다면 강사에게 연장을 요청하세요.", "This assignment is closed. If you need an extension, ask your instructor."),
        _ => T("시도 횟수를 모두 썼습니다.", "You have used all your attempts."),
    };

    internal static ulong NewSeed() => BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));

    private static RunAttempt Fresh(Attempt attempt, IReadOnlyList<QuestionVariant> shown) =>
        new(attempt, [.. shown.Select((variant, at) => new RunItem(at + 1, variant, Response.Empty, 0, null, []))], 0, 0);
}
