using System.Security.Cryptography;
using KafkaQuiz.Authoring.Recording.Logins;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Incidents.Own;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Authoring.OwnLabs.Programs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs;

/// <summary>An instructor's lab in the list of its owner or of a colleague.</summary>
/// <param name="Id">The lab's id; assignments refer to it as <c>lab:ID</c>.</param>
/// <param name="Title">The title from the last working copy without errors.</param>
/// <param name="PublishedVersion">The version that learners get; 0 if there is none yet.</param>
/// <param name="HasDraft">Whether it has unpublished changes.</param>
public sealed record OwnLabEntry(string Id, string Title, int PublishedVersion, bool HasDraft)
{
    /// <summary>The caller's role.</summary>
    [Values(typeof(BankRole))]
    public string Role { get; init; } = "owner";

    /// <summary>Whether it has a recording that can be continued.</summary>
    public bool IsRecorded { get; init; }

    /// <summary>Whether it is a programming lab.</summary>
    public bool IsProgram { get; init; }

    /// <summary>Whether it is an incident.</summary>
    public bool IsIncident { get; init; }
}

/// <summary>A published version of an instructor's lab.</summary>
/// <param name="Number">1 for the first.</param>
/// <param name="PublishedAt">When.</param>
/// <param name="Yaml">The lab.</param>
public sealed record OwnLabVersionEntry(int Number, DateTimeOffset PublishedAt, string Yaml);

/// <summary>
/// Lists, creates and deletes the labs of an instructor. Somebody else's is found only if shared, even by an administrator.
/// </summary>
internal sealed class ManageLabs(KafkaQuizDbContext database, CurrentCourse course, Settings settings, TimeProvider time) : IPersonalData
{
    /// <summary>Maximum number of labs that one instructor owns.</summary>
    private const int MaxLabs = 100;

    /// <summary>In place of a lab to copy: the example of a programming lab with its own input.</summary>
    public const string NewExercise = "new-exercise";

    /// <summary>In place of a lab to copy: an empty incident.</summary>
    public const string NewIncident = "new-incident";

    /// <summary>Enough to choose a link without reading the lab. The page of programming labs sends any other to the YAML editor.</summary>
    private const string ProgramKind = "kind: program";

    public string Name => "ownLabs";

    private static string Starter => $$"""
        title: {{T("토픽 만들기", "Create a topic")}}
        section: "3.1"
        minutes: 10
        cluster: { brokers: 1 }
        vars:
          topic: { name: orders }
        page: |
          {{T("주문을 저장할 토픽이 필요합니다. `kafka-topics.sh`로 만드세요.", "Orders need a topic. Create it with `kafka-topics.sh`.")}}
        tasks:
          - id: create
            points: 1
            ask: "{{T("파티션이 3개인 토픽 `{topic}`을 만드세요.", "Create the topic `{topic}` with three partitions.")}}"
            shows-requirements: true
            check:
              topic-partitions: { topic: "{topic}", equals: 3 }
        solution:
          - console: kafka-topics.sh --create --topic {topic} --partitions 3

        """;

    public static string Address(string id) => "/own-labs/" + id;

    public static bool IsProgram(InstructorLab lab) => lab.Yaml.Contains(ProgramKind, StringComparison.Ordinal);

    public static bool IsIncident(InstructorLab lab) => lab.Yaml.Contains(IncidentDraft.KindLine, StringComparison.Ordinal);

    /// <summary>The title as the owner's list shows it.</summary>
    public static string ListTitle(LabDefinition lab) => QuestionTexts.Shorten(lab.Title.Shown(), InstructorLab.TitleMaxLength);

    public Task<List<OwnLabEntry>> ListAsync(Guid user, CancellationToken cancellationToken)
    {
        var editable = database.LabsEditableBy(user).Select(lab => lab.Id);
        return database.LabsReadableBy(user).OrderByDescending(lab => lab.CreatedAt)
            .Select(lab => new OwnLabEntry(lab.Id, lab.Title, lab.PublishedVersion, lab.HasDraft)
            {
                Role = lab.OwnerId == user ? "owner" : editable.Contains(lab.Id) ? "editor" : "reader",
                IsRecorded = lab.Recording != null,
                IsProgram = lab.Yaml.Contains(ProgramKind),
                IsIncident = lab.Yaml.Contains(IncidentDraft.KindLine),
            })
            .ToListAsync(cancellationToken);
    }

    /// <summary>The lab, if the user may edit and publish it.</summary>
    public Task<InstructorLab?> FindAsync(Guid user, string id, CancellationToken cancellationToken) =>
        FindAsync(database.LabsEditableBy(user), id, cancellationToken);

    /// <summary>The lab, if the user may read, copy and assign it.</summary>
    public Task<InstructorLab?> FindReadableAsync(Guid user, string id, CancellationToken cancellationToken) =>
        FindAsync(database.LabsReadableBy(user), id, cancellationToken);

    /// <summary>The lab, if the user may share and delete it.</summary>
    public Task<InstructorLab?> FindOwnedAsync(Guid user, string id, CancellationToken cancellationToken) =>
        FindAsync(Owned(user), id, cancellationToken);

    /// <summary>The versions of a lab, the newest first.</summary>
    public Task<List<OwnLabVersionEntry>> ListVersionsAsync(InstructorLab lab, CancellationToken cancellationToken) =>
        database.Set<InstructorLabVersion>().Where(version => version.LabId == lab.Id).OrderByDescending(version => version.Number)
            .Select(version => new OwnLabVersionEntry(version.Number, version.PublishedAt, version.Yaml)).ToListAsync(cancellationToken);

    /// <param name="owner">An instructor.</param>
    /// <param name="copyOf">The id of a course lab, or of a lab that the instructor can read; empty for a small example.</param>
    /// <param name="cancellationToken">Ends the writing.</param>
    public async Task<(InstructorLab? Lab, FormErrors Errors)> CreateAsync(Guid owner, string? copyOf, CancellationToken cancellationToken)
    {
        string yaml = Starter.ReplaceLineEndings("\n");
        if (await FindReadableAsync(owner, copyOf ?? "", cancellationToken) is { } readable)
        {
            yaml = readable.Yaml;
        }
        else if (copyOf == NewExercise)
        {
            yaml = ExerciseTree.Example.ReplaceLineEndings("\n");
        }
        else if (copyOf == NewIncident)
        {
            yaml = IncidentDraft.Empty.ToYaml();
        }
        else if (!string.IsNullOrEmpty(copyOf))
        {
            if (course.Content.Lab(copyOf) is not { } original)
                return (null, new("copyOf", T("코스에 없는 실습입니다.", "The course has no such lab.")));
            yaml = original.Kind switch
            {
                LabKind.Incident => IncidentDraft.CopyOf(original, ContentLanguage.Chosen).ToYaml(),
                LabKind.Program => OwnLab.CopyProgram(original, settings.Content),
                _ => OwnLab.Copy(original, ReadCourseFiles()),
            };
        }

        string id = OwnLab.Prefix + RandomNumberGenerator.GetHexString(16, lowercase: true);
        var reading = OwnLab.Read(yaml, id, course.Content);
        if (reading.Lab is null && !string.IsNullOrEmpty(copyOf) && copyOf != NewIncident)
            return (null, new("copyOf", T("이 실습은 복사할 수 없습니다. ", "This lab cannot be copied. ") + reading.Problems[0].Message.Shown()));

        string workingTitle = copyOf == NewIncident ? T("새 장애", "New incident") : id;
        var lab = new InstructorLab
        {
            Id = id,
            OwnerId = owner,
            Title = reading.Lab is null ? workingTitle : ListTitle(reading.Lab),
            Yaml = yaml,
            Revision = 1,
            HasDraft = true,
            CreatedAt = time.GetUtcNow(),
        };
        bool isAdded = await database.InOneTransactionAsync(
            async () =>
            {
                if (await Owned(owner).CountAsync(cancellationToken) >= MaxLabs) return false;
                database.Add(lab);
                await database.SaveChangesAsync(cancellationToken);
                return true;
            },
            cancellationToken);
        if (isAdded) return (lab, []);
        return (null, new("", T($"실습은 {MaxLabs}개까지 만들 수 있습니다. 사용하지 않는 실습을 삭제하세요.", $"You can have up to {MaxLabs} labs. Delete one that you no longer use.")));
    }

    public async Task<FormErrors> DeleteAsync(InstructorLab lab, CancellationToken cancellationToken)
    {
        bool isDeleted = await database.InOneTransactionAsync(
            () => InstructorLabErasure.DeleteUnusedAsync(database, lab.Id, cancellationToken), cancellationToken);
        if (isDeleted) return [];
        string uses = await NameAssignmentsAsync(lab, cancellationToken);
        return new("", T(
            $"과제로 낸 실습은 학습자의 결과가 함께 사라지므로 삭제할 수 없습니다. 이 실습을 쓰는 과제: {uses}",
            $"A lab cannot be deleted while an assignment uses it, because its learners would lose their results. It is used by: {uses}"));
    }

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var labs = await Owned(user).OrderBy(lab => lab.CreatedAt)
            .Select(lab => new { lab.Id, lab.Title, lab.Yaml, lab.Recording, lab.CreatedAt })
            .ToListAsync(cancellationToken);
        return labs.ConvertAll(lab => lab.Recording is null ? lab : lab with { Recording = RecordedPasswords.Mask(lab.Recording) });
    }

    private static async Task<InstructorLab?> FindAsync(IQueryable<InstructorLab> labs, string id, CancellationToken cancellationToken) =>
        OwnLab.IsOwn(id) ? await labs.SingleOrDefaultAsync(lab => lab.Id == id, cancellationToken) : null;

    /// <summary>Assignments of classes that the owner does not teach are only counted.</summary>
    private async Task<string> NameAssignmentsAsync(InstructorLab lab, CancellationToken cancellationToken)
    {
        var taught = database.EnrolledMembers().Where(member => member.UserId == lab.OwnerId && member.Role != ClassRole.Learner);
        var uses = await (
            from assignment in database.AssignmentsWithLab(lab.Id).AsNoTracking()
            join classroom in database.Set<Classroom>() on assignment.ClassId equals classroom.Id
            orderby classroom.Name, assignment.Title
            select new { Assignment = assignment, Class = classroom.Name, IsTaught = taught.Any(member => member.ClassId == classroom.Id) })
            .ToListAsync(cancellationToken);
        var names = uses.Where(use => use.IsTaught).Select(use => $"‘{Title(use.Assignment)}’ ({use.Class})").ToList();
        int others = uses.Count - names.Count;
        if (others > 0) names.Add(T($"다른 강사의 과제 {others}개", $"{Plural(others, "assignment")} of other instructors"));
        return string.Join(", ", names);

        string Title(Assignment assignment) =>
            assignment.Title.Length > 0 ? assignment.Title : assignment.IsOrdinaryLab() ? lab.Title : T("실기 시험", "Practical exam");
    }

    private IQueryable<InstructorLab> Owned(Guid owner) => database.Set<InstructorLab>().AsNoTracking().Where(lab => lab.OwnerId == owner);

    private IEnumerable<string> ReadCourseFiles()
    {
        string folder = Path.Combine(settings.Content, "labs");
        return Directory.Exists(folder)
            ? Directory.EnumerateFiles(folder, "lab.yaml", SearchOption.AllDirectories).Select(File.ReadAllText)
            : [];
    }
}
