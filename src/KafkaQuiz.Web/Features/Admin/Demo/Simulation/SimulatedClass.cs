using System.Globalization;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;
using KafkaQuiz.Web.Features.Teaching.Schedules;

namespace KafkaQuiz.Web.Features.Admin.Demo.Simulation;

/// <summary>What both classes of the demo do: import a roster, let people join, and assign work.</summary>
internal sealed class SimulatedClass(Timeline timeline, SimulatedUser instructor)
{
    private readonly List<AssignmentForm> _planned = [];
    private readonly Dictionary<AssignmentForm, Assignment> _created = [];
    private string? _joinCode;

    public Guid Id { get; private set; }

    public IEnumerable<Assignment> Assignments => _created.Values;

    /// <summary>The form of a new assignment as its page offers it, without a due time.</summary>
    public AssignmentForm NewForm(string what) => AssignmentForm.Fresh(timeline.Start, timeline.Zone) with { What = what, DueAt = "" };

    /// <summary>Adds an assignment for <see cref="AssignAsync"/>. Its form stands for it until then.</summary>
    public AssignmentForm Plan(AssignmentForm form)
    {
        _planned.Add(form);
        return form;
    }

    public async Task CreateAsync(Step step, string name, int firstDay, IEnumerable<SimulatedUser> roster, bool isCompany = false)
    {
        var (user, cancellation) = (instructor.Principal, step.Cancellation);
        var form = new ClassForm(name, null, timeline.Zone.Id) { IsCompany = isCompany };
        var classroom = Step.Require(await step.Get<CreateClass>().HandleAsync(user, form, cancellation));
        (Id, _joinCode) = (classroom.Id, classroom.JoinCode);
        Step.Require(await step.Get<ChangeDates>().HandleAsync(user, Id, new(timeline.FormatDay(firstDay), null), cancellation));
        Step.Require(await step.Get<ImportRoster>().HandleAsync(user, Id, [.. roster.Select(person => person.RosterEntry)], cancellation));
    }

    public async Task AssignAsync(Step step)
    {
        var edit = step.Get<EditAssignment>();
        foreach (var form in _planned)
            _created[form] = Step.Require(await edit.HandleAsync(instructor.Principal, Id, null, form, step.Cancellation));
    }

    public async Task JoinAsync(Step step, SimulatedUser learner)
    {
        await learner.CreateAsync(step);
        var consent = new Agreement(PrivacyNotice.Version.ToString(CultureInfo.InvariantCulture), IsAsked: true);
        Step.Require(await step.Get<JoinClass>().HandleAsync(learner.Principal, _joinCode, learner.Number, consent, step.Cancellation));
    }

    public async Task<BegunWork> StartAsync(Step step, SimulatedUser learner, AssignmentForm assignment)
    {
        var attempt = Guid.CreateVersion7(step.Now);
        return Step.Require(await step.Get<StartAssignment>()
            .HandleAsync(learner.Principal, Id, _created[assignment].Id, attempt, accessCode: null, address: null, step.Cancellation));
    }

    /// <summary>Has a learner do an assignment in one sitting.</summary>
    public void ScheduleWork(DateTimeOffset start, SimulatedUser learner, AssignmentForm assignment, Random random)
    {
        if (assignment.What!.StartsWith("lab:", StringComparison.Ordinal))
        {
            var lab = new SimulatedLab(this, learner, assignment);
            bool stopsEarly = random.NextDouble() > learner.Ability;
            timeline.Add(start, lab.StartAsync);
            timeline.Add(start.AddMinutes(11), step => lab.SolveAsync(step, stopsEarly));
            timeline.Add(start.AddMinutes(12), lab.LeaveAsync);
            return;
        }

        ScheduleQuiz(start, learner, assignment, random);
    }

    /// <summary>Has a learner take a quiz in one sitting.</summary>
    public SimulatedQuiz ScheduleQuiz(DateTimeOffset start, SimulatedUser learner, AssignmentForm assignment, Random random)
    {
        var quiz = new SimulatedQuiz(this, learner, assignment, random.Next());
        timeline.Add(start, quiz.StartAsync);
        timeline.Add(start.AddMinutes(23), step => quiz.AnswerAsync(step, count: int.MaxValue));
        timeline.Add(start.AddMinutes(24), quiz.SubmitAsync);
        return quiz;
    }
}
