using System.Security.Claims;
using KafkaQuiz.Assessment;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Rules;
using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Statistics;
using KafkaQuiz.Statistics.Items;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Exams.Live;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Insights.Analysis.OfClasses;

/// <summary>Which questions and tasks do not work with a class, from its learners' work as it is now: quizzes of chapters, composed ones, exams and labs. For its staff.</summary>
internal sealed class AnalyseClass(ClassAccess access, IDatabaseReader database, CountedAnswers answers, PublishedBanks banks, ShownVariants variants)
{
    /// <param name="user">Who looks.</param>
    /// <param name="classId">The class.</param>
    /// <param name="assignment">One of its assignments; null for all.</param>
    /// <param name="rule">Which attempt of each learner at a quiz. Of a lab the evaluation counts that counts in the grades.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    /// <returns>Null where there is no such class or assignment, or the user may not see it.</returns>
    public async Task<ClassFigures?> HandleAsync(ClaimsPrincipal user, Guid classId, Guid? assignment, AttemptRule rule, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;
        var content = await banks.ForClassAsync(classId, cancellationToken);
        var read = await database.ReadAsync(state => ReadAsync(state, content, classId, assignment, rule), cancellationToken);
        if (assignment is not null && read.Count == 0) return null;
        var order = content.Full.Questions.Concat(content.ExamQuestions).Index()
            .ToDictionary(question => question.Item.Id, question => question.Index, StringComparer.Ordinal);
        return new(seat, [.. read.Select(one => one.Assignment.Kind == AssignmentKind.Lab ? OfLab(one, content) : OfQuiz(one, rule, content, order))]);
    }

    private async ValueTask<List<Answered>> ReadAsync(IReadTransaction state, CourseContent content, Guid classId, Guid? assignment, AttemptRule rule)
    {
        var assignments = assignment is { } id
            ? await ClassLookups.FindAssignmentAsync(state, classId, id) is { } only ? [only] : []
            : await ClassLookups.AssignmentsAsync(state, classId);
        var works = new List<Answered>();
        // Of offline work there are grades and no answers, of a draft neither.
        foreach (var one in assignments.Where(one => one is { Kind: not AssignmentKind.Offline, IsDraft: false }).OrderBy(one => one.DueAt ?? DateTimeOffset.MaxValue).ThenBy(one => one.CreatedAt))
        {
            if (one.Kind != AssignmentKind.Lab)
            {
                var attempts = await answers.OfAssignmentAsync(state, one.Id, rule);
                works.Add(new(one, attempts, [], [])
                {
                    StoredAsks = await ReadStoredAsksAsync(state, content, attempts),
                    Unmarked = one.Kind == AssignmentKind.Quiz ? await AssignedAnswerReads.CountUnmarkedAsync(state, one.Id) : 0,
                });
            }
            else
            {
                var verdicts = await AssignedAnswerReads.VerdictsAsync(state, one);
                // What goes with the quiz of the chapter is told on the assignment's own page.
                works.Add(new(one, [], verdicts, assignment is not null && !one.HasSeveralParts() && content.Lab(one.Scope) is { } lab
                    ? await AssignedAnswerReads.ResultsAsync(state, classId, AskedVersion.ChapterOf(lab.Section)) : []));
            }
        }

        return works;
    }

    /// <summary>By content hash: the text of the versions that were asked and have been edited since.</summary>
    private async ValueTask<Dictionary<string, LocalizedText>> ReadStoredAsksAsync(
        IReadTransaction state, CourseContent content, List<CountedAttempt> attempts)
    {
        var edited = attempts
            .SelectMany(attempt => attempt.Marks)
            .DistinctBy(mark => mark.Asked.ContentHash)
            .Where(mark => content.QuestionByHash(mark.Asked.ContentHash) is null)
            .Select(mark => new AttemptItem { ContentHash = mark.Asked.ContentHash, Seed = mark.Seed })
            .ToList();
        var shown = await variants.OfAsync(edited, content, state);
        return edited.Zip(shown).ToDictionary(pair => pair.First.ContentHash, pair => pair.Second.Head.Ask, StringComparer.Ordinal);
    }

    private static AssignmentFigures OfQuiz(Answered work, AttemptRule rule, CourseContent content, Dictionary<string, int> order)
    {
        var marks = new ChapterAnswers(work.Attempts, AnswerSource.Quizzes, rule);
        var questions = from asked in marks.Asked
                        orderby order.GetValueOrDefault(asked.QuestionId, int.MaxValue), asked.QuestionId, asked.ContentHash
                        select new AskedQuestion(asked.QuestionId, asked.ContentHash, content.QuestionByHash(asked.ContentHash), marks.Figures(asked.ContentHash)!)
                        {
                            StoredAsk = work.StoredAsks.GetValueOrDefault(asked.ContentHash),
                        };
        return new(work.Assignment, marks.Attempts, marks.Whole(), [.. questions], []) { Unmarked = work.Unmarked };
    }

    private static AssignmentFigures OfLab(Answered work, CourseContent content)
    {
        var assignment = work.Assignment;
        var verdicts = work.Verdicts.ConvertAll(
            one => new LearnerVerdict(one.Member, one.Lab, one.Evaluation, VerdictJson.ReadVerdict(one.Verdict).WithTasksBeforeCap()));
        var tasks = assignment.GetLabs().SelectMany(lab => ListTasks(assignment, lab, verdicts, content)).ToList();
        var ofLearners = verdicts.GroupBy(one => one.Member).Select(own => JoinParts(assignment, [.. own])).ToList();
        var table = MarksOf([.. tasks.Select(task => LiveTaskKeys.Format(assignment, task.Lab, task.Id))], ofLearners);
        var figures = tasks.Select((task, item) => task with { Item = table.Marks(item).Length == 0 ? null : table.Answers(item).Statistics() });
        return new(assignment, ofLearners.Count, null, [], [.. figures])
        {
            Verdicts = verdicts,
            WithQuiz = WithQuiz(verdicts, work.Results),
        };
    }

    /// <summary>Without figures. Tasks that the lab had when it was graded, and has no more, come last.</summary>
    private static IEnumerable<TaskFigures> ListTasks(Assignment assignment, string lab, List<LearnerVerdict> verdicts, CourseContent content)
    {
        var definition = content.Lab(lab);
        var graded = verdicts.Where(one => one.Lab == lab).SelectMany(one => one.Verdict.Tasks).Select(task => task.Id);
        var ids = (definition?.Tasks.Select(task => task.Id) ?? []).Union(graded);
        string prefix = assignment.HasSeveralParts() ? $"{definition?.Title.Shown() ?? lab} · " : "";

        // Names in the texts are those of some learner.
        var sample = definition is null ? null : AttachedRules.Apply(definition.For(0), assignment.CompanyRules);
        var asks = sample?.Tasks.ToDictionary(task => task.Id, task => task.Ask, StringComparer.Ordinal);
        return ids.Select((id, index) =>
            new TaskFigures(lab, id, prefix + T($"{index + 1}단계", $"Task {index + 1}"), asks?.GetValueOrDefault(id), Item: null));
    }

    /// <summary>A task is compared with all the other tasks of the exam.</summary>
    private static LabVerdict JoinParts(Assignment assignment, List<LearnerVerdict> parts) => parts[0].Verdict with
    {
        Tasks =
        [
            .. from part in parts
               from task in part.Verdict.Tasks
               select task with { Id = LiveTaskKeys.Format(assignment, part.Lab, task.Id) },
        ],
    };

    /// <summary>What learners earned, task by task. Where versions of the lab gave different points for a task, the most are its points, and of fewer the share counts.</summary>
    internal static MarkTable MarksOf(string[] ids, List<LabVerdict> verdicts)
    {
        double[] points = [.. ids.Select(id => (double)verdicts.SelectMany(verdict => verdict.Tasks).Where(task => task.Id == id && task.MaxPoints > 0).Select(task => task.MaxPoints).DefaultIfEmpty(1).Max())];
        var table = new MarkTable(points);
        foreach (var verdict in verdicts)
        {
            table.Add([.. from task in verdict.Tasks
                          where task.MaxPoints > 0
                          let item = Array.IndexOf(ids, task.Id)
                          select (item, (double)(task.Points / task.MaxPoints) * points[item])]);
        }

        return table;
    }

    private static Estimate WithQuiz(List<LearnerVerdict> verdicts, List<(Guid Member, Fraction Share)> results)
    {
        var quizzes = results.GroupBy(result => result.Member).ToDictionary(own => own.Key, own => (double)own.Average(result => result.Share.ToDecimal()));
        var both = verdicts.Where(one => one.Verdict.MaxPoints > 0 && quizzes.ContainsKey(one.Member)).ToList();
        return Correlation.Of([.. both.Select(one => (double)(one.Verdict.Points / one.Verdict.MaxPoints))], [.. both.Select(one => quizzes[one.Member])]);
    }

    /// <summary>What was read of an assignment.</summary>
    private sealed record Answered(Assignment Assignment, List<CountedAttempt> Attempts, List<CountedVerdict> Verdicts, List<(Guid Member, Fraction Share)> Results)
    {
        public Dictionary<string, LocalizedText> StoredAsks { get; init; } = [];

        public int Unmarked { get; init; }
    }
}
