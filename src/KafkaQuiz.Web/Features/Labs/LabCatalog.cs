using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>
/// Finds labs. The course's are open to everybody. An instructor's is found only by its owner, the colleagues it is shared with and
/// the classes it is assigned to. It is looked up in the database each time, so every node sees a new version at once.
/// </summary>
internal sealed class LabCatalog(
    KafkaQuizDbContext database, ContextReader reader, LabVersions versions, CurrentCourse course, TimeProvider time)
{
    /// <summary>The version that a user would start now: for an editor the one last tried, for others the published one.</summary>
    /// <returns>Null if there is no such lab, or the user may not open it.</returns>
    public async Task<LabDefinition?> FindAsync(Guid? user, string id, CancellationToken cancellationToken)
    {
        if (!OwnLab.IsOwn(id)) return course.Content.Lab(id);
        if (user is not { } userId) return null;

        var lab = await database.Set<InstructorLab>().Where(row => row.Id == id)
            .Select(row => new { row.TrialHash, row.PublishedHash }).SingleOrDefaultAsync(cancellationToken);
        if (lab is null) return null;

        bool canRead = await database.LabsReadableBy(userId).AnyAsync(row => row.Id == id, cancellationToken);
        if (!canRead && !await IsAssignedToAsync(userId, id, cancellationToken)) return null;
        bool canEdit = canRead && await database.LabsEditableBy(userId).AnyAsync(row => row.Id == id, cancellationToken);
        string? hash = canEdit ? lab.TrialHash : lab.PublishedHash;
        return hash is null ? null : await versions.DefinitionAsync(database, id, hash, cancellationToken);
    }

    /// <summary>The version of a course lab that an assignment keeps since its first start; null if it keeps none.</summary>
    public async ValueTask<LabDefinition?> FindKeptAsync(Assignment? assignment, CancellationToken cancellationToken) =>
        assignment?.GetParts() is [var first, ..] ? await FindKeptPartAsync(first, cancellationToken) : null;

    /// <summary>The same for any part of a practical exam.</summary>
    public async ValueTask<LabDefinition?> FindKeptPartAsync(ExamPart part, CancellationToken cancellationToken) =>
        part.ContentHash.Length > 0 ? await versions.DefinitionAsync(database, part.Lab, part.ContentHash, cancellationToken) : null;

    /// <summary>The published versions of the instructors' labs that a class has assignments for. The caller has checked access.</summary>
    public Task<List<LabDefinition>> ListAssignedAsync(Guid classId, CancellationToken cancellationToken) =>
        ListAssignedAsync([classId], cancellationToken);

    /// <summary>The same for several classes.</summary>
    public Task<List<LabDefinition>> ListAssignedAsync(List<Guid> classIds, CancellationToken cancellationToken)
    {
        var assignments = database.Set<Assignment>().Where(assignment => classIds.Contains(assignment.ClassId));
        var labs = database.Set<InstructorLab>().Where(lab =>
            assignments.Any(assignment => assignment.Scope == lab.Id || assignment.Parts.Contains(ExamParts.LabPrefix + lab.Id + "\"")));
        return ReadPublishedAsync(labs, cancellationToken);
    }

    /// <summary>The published versions of the labs that a user owns or that are shared with them.</summary>
    public Task<List<LabDefinition>> ListAssignableAsync(Guid user, CancellationToken cancellationToken) =>
        ReadPublishedAsync(database.LabsReadableBy(user), cancellationToken);

    /// <summary>Whether the staff of a class may look at their learners' sessions of a lab.</summary>
    public async Task<bool> IsKnownToClassAsync(Guid classId, string id, CancellationToken cancellationToken) =>
        !OwnLab.IsOwn(id)
        || await database.Set<Assignment>().WithLab(id).AnyAsync(assignment => assignment.ClassId == classId, cancellationToken);

    private async Task<List<LabDefinition>> ReadPublishedAsync(IQueryable<InstructorLab> labs, CancellationToken cancellationToken)
    {
        var rows = await labs.Where(lab => lab.PublishedHash != null).OrderBy(lab => lab.Title)
            .Select(lab => new { lab.Id, Hash = lab.PublishedHash! }).ToListAsync(cancellationToken);
        var published = new List<LabDefinition>();
        foreach (var row in rows) published.Add(await versions.DefinitionAsync(database, row.Id, row.Hash, cancellationToken));
        return published;
    }

    private async Task<bool> IsAssignedToAsync(Guid user, string id, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var laterSittings = database.Set<AssignmentStanding>().Where(standing => standing.SittingOpensAt > now);
        var assigned = await (
            from member in database.EnrolledMembers().AsNoTracking()
            where member.UserId == user
            join assignment in database.Set<Assignment>().AsNoTracking().WithLab(id) on member.ClassId equals assignment.ClassId
            where !laterSittings.Any(standing => standing.AssignmentId == assignment.Id && standing.MemberId == member.Id)
            select new { Member = member, Assignment = assignment }).ToListAsync(cancellationToken);
        foreach (var row in assigned)
        {
            if (row.Member.Role != ClassRole.Learner) return true;
            if (!HasOpened(row.Assignment, row.Member)) continue;
            if (!await IsLockedOutAsync(row.Assignment, row.Member, cancellationToken)) return true;
        }

        return false;
    }

    /// <summary>An account that may not start an assignment may not read its lab either.</summary>
    private async Task<bool> IsLockedOutAsync(Assignment exam, ClassMember learner, CancellationToken cancellationToken)
    {
        if (!learner.IsUnverified) return false;
        var standing = await database.Set<AssignmentStanding>().AsNoTracking()
            .SingleOrDefaultAsync(row => row.AssignmentId == exam.Id && row.MemberId == learner.Id, cancellationToken);
        var hold = await AdmissionRule.FindHoldAsync(reader, exam, learner, standing, time.GetUtcNow(), cancellationToken);
        return hold != AdmissionHold.None
            && await reader.ReadAsync(state => ExamAttempts.FindLatestAsync(state, exam, standing, learner.Id), cancellationToken) is null;
    }

    /// <summary>The learner has the lab only as a practical exam, so an ordinary session would give it away.</summary>
    public async Task<bool> IsOnlyExamAsync(Guid learner, string id, CancellationToken cancellationToken)
    {
        var open = await ListOpenedAsync(database.Set<ClassMember>(), learner, id, cancellationToken);
        return open.Count > 0 && open.TrueForAll(row => row.Member.Role == ClassRole.Learner && row.Assignment.IsPracticalExam());
    }

    /// <summary>
    /// Whether the learner's class is sitting an exam on this lab now, and has no homework on it. An exam with a title of its own may be
    /// meant to keep its lab secret, and one that never closes is no sitting.
    /// </summary>
    public async Task<bool> IsBeingExaminedAsync(Guid learner, string id, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var open = (await ListOpenedAsync(database.EnrolledLearners(), learner, id, cancellationToken)).ConvertAll(row => row.Assignment);
        return open.TrueForAll(PracticalExams.IsPracticalExam)
            && open.Exists(exam => exam.Title.Length == 0 && now < exam.GetLastClosingTime());
    }

    private async Task<List<(ClassMember Member, Assignment Assignment)>> ListOpenedAsync(
        IQueryable<ClassMember> members, Guid user, string id, CancellationToken cancellationToken)
    {
        var assigned = await (
            from member in members.AsNoTracking()
            where member.UserId == user
            join assignment in database.Set<Assignment>().AsNoTracking().WithLab(id) on member.ClassId equals assignment.ClassId
            select new { Member = member, Assignment = assignment }).ToListAsync(cancellationToken);
        var opened = assigned.Where(row => row.Member.Role != ClassRole.Learner || HasOpened(row.Assignment, row.Member));
        return [.. opened.Select(row => (row.Member, row.Assignment))];
    }

    private bool HasOpened(Assignment assignment, ClassMember learner) =>
        !assignment.IsDraft && assignment.IsFor(learner) && (assignment.OpensAt is null || assignment.OpensAt <= time.GetUtcNow());
}
