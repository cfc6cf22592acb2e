using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Features.Completion.OfClasses;

namespace KafkaQuiz.Web.Features.Admin.Demo.Simulation;

/// <summary>A company's self-paced onboarding, two thirds of the way to its deadline.</summary>
internal sealed class CompanyOnboarding(Timeline timeline, SimulatedUser instructor)
{
    private const int FirstDay = -20;
    private const int Deadline = 10;

    private static readonly string[] Required = ["lab:six-partitions", "quiz:3", "lab:same-key-same-partition"];

    /// <summary>The days that each employee takes for an assignment. The slowest have not begun yet.</summary>
    private static readonly int[] DaysPerAssignment = [2, 5, 8, 4, 14, 6, 8, 12, 24];

    private readonly SimulatedClass _class = new(timeline, instructor);
    private readonly Random _random = new(2);

    public Guid ClassId => _class.Id;

    public void Schedule()
    {
        var employees = Enumerable.Range(1, DaysPerAssignment.Length).Select(CreateEmployee).ToList();
        var assignments = Required.Select(what => _class.Plan(_class.NewForm(what))).ToList();
        string name = T("신입 사원 Kafka 교육", "Kafka onboarding");
        timeline.Add(timeline.Day(FirstDay, hour: 7), step => _class.CreateAsync(step, name, FirstDay, employees, isCompany: true));
        timeline.Add(timeline.Day(FirstDay, hour: 8), _class.AssignAsync);
        timeline.Add(timeline.Day(FirstDay, hour: 9), SetRequirementsAsync);

        foreach (var (employee, days) in employees.Zip(DaysPerAssignment))
        {
            timeline.Add(timeline.Day(FirstDay, hour: 10), step => _class.JoinAsync(step, employee));
            foreach (var (index, assignment) in assignments.Index())
            {
                int day = FirstDay + ((index + 1) * days);
                if (day < 0) _class.ScheduleWork(timeline.Day(day, hour: 15), employee, assignment, _random);
            }
        }
    }

    private static SimulatedUser CreateEmployee(int number)
    {
        string[] departments = [T("플랫폼팀", "Platform"), T("결제팀", "Payments"), T("데이터팀", "Data")];
        return new(T($"사원 {number:00}", $"Employee {number:00}"), $"employee{number}")
        {
            Number = $"E{1000 + number}",
            Department = departments[(number - 1) % departments.Length],
            Ability = 0.95,
        };
    }

    private async Task SetRequirementsAsync(Step step)
    {
        var passMarks = _class.Assignments.ToDictionary(assignment => assignment.Id.ToString(), string? (_) => "60");
        var rule = new ClassRuleForm(new Dictionary<string, string?>(), Labs: [], Evidence: null, passMarks, Total: null, JudgedFrom: null);
        Step.Require(await step.Get<SetClassRule>().HandleAsync(instructor.Principal, ClassId, rule, step.Cancellation));

        var deadline = new DeadlineForm(timeline.FormatDay(Deadline), timeline.FormatDay(FirstDay), Reminders: true);
        Step.Require(await step.Get<SetDeadline>().HandleAsync(instructor.Principal, ClassId, deadline, step.Cancellation));
    }
}
