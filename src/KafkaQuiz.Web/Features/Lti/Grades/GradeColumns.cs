using System.Text.Json;
using System.Text.Json.Nodes;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Lti.Sync;

namespace KafkaQuiz.Web.Features.Lti.Grades;

/// <summary>
/// Finds the addresses of a course's grade columns, and creates those that an instructor asked for. It always looks first, because an LMS
/// creates a duplicate without a word.
/// </summary>
internal sealed class GradeColumns(KafkaQuizDbContext database, LmsServices services, CurrentCourse content, TimeProvider time)
{
    public const string Scope = "https://purl.imsglobal.org/spec/lti-ags/scope/lineitem";

    public const string ItemType = "application/vnd.ims.lis.v2.lineitem+json";

    private const string ReadScope = Scope + ".readonly";
    private const string ListType = "application/vnd.ims.lis.v2.lineitemcontainer+json";

    /// <summary>How long a teacher is expected to take to save a picked link, and how often the LMS is asked meanwhile.</summary>
    private static readonly TimeSpan SaveTimeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan SavePollInterval = TimeSpan.FromSeconds(15);

    /// <summary>Whether its link was picked a moment ago, so that the LMS is about to create the column.</summary>
    public static bool IsExpected(LtiLineItem column, DateTimeOffset now) => column.Url.Length == 0 && now - column.PickedAt < SaveTimeout;

    /// <summary>Moodle's addresses of columns have a query, so <c>scores</c> or <c>results</c> goes at the end of the path.</summary>
    public static string ServiceUrl(LtiLineItem column, string service)
    {
        string[] parts = column.Url.Split('?', 2);
        return $"{parts[0].TrimEnd('/')}/{service}" + (parts.Length == 2 ? "?" + parts[1] : "");
    }

    /// <summary>A column that has full marks but no address is one that an instructor asked for.</summary>
    public static bool IsRequested(LtiLineItem column) => column is { Url: "", ScoreMaximum: > 0 };

    public static bool Offers(LtiCourse course, string scope) => course.GradeScopes.Split(' ').Contains(scope);

    /// <returns>A scope with which the course's columns can be read; null if it offers none.</returns>
    public static string? FindReadScope(LtiCourse course) => Offers(course, Scope) ? Scope : Offers(course, ReadScope) ? ReadScope : null;

    public static bool CanCreate(LtiCourse course) => course.LineItemsUrl is not null && Offers(course, Scope);

    /// <summary>
    /// Resolves the columns without an address, and those that the LMS could not find when a score was sent. When
    /// <see cref="Reconciliation"/> is due, it also looks for columns that were deleted or that nobody has launched yet.
    /// </summary>
    /// <returns>False if time ran out first.</returns>
    public async Task<bool> ResolveAsync(GradeRound round, CancellationToken cancellationToken)
    {
        var course = round.Course;
        if (course.LineItemsUrl is null || FindReadScope(course) is not { } scope) return true;
        var notFound = database.Set<LtiScore>()
            .Where(score => score.State == LtiScoreState.Refused && score.Problem == (int)LmsProblem.NotFound);
        var doubtful = await database.Set<LtiLineItem>().AsNoTracking()
            .Where(column => column.CourseId == course.Id && (column.Url == "" || notFound.Any(score => score.LineItemId == column.Id)))
            .ToListAsync(cancellationToken);
        bool reconciles = Reconciliation.IsDue(round, course.ColumnsReadAt, time.GetUtcNow());
        if (doubtful.Count == 0 && !reconciles) return true;

        var pages = await services.GetPagesAsync(round.Registration, scope, course.LineItemsUrl, ListType, cancellationToken);
        var listed = pages.SelectMany(page => page.RequiredItems()).Where(item => ReadUrl(item) is not null).ToList();
        if (reconciles)
        {
            var known = await database.Set<LtiLineItem>().AsNoTracking().Where(column => column.CourseId == course.Id)
                .ToListAsync(cancellationToken);
            await AdoptAsync(course, known, listed, cancellationToken);
            doubtful = [.. doubtful.UnionBy(known.Where(column => IsDeleted(column, listed)), column => column.Id)];
        }

        foreach (var column in doubtful.Where(column => !listed.Exists(item => ReadUrl(item) == column.Url)))
        {
            if (time.GetUtcNow() >= round.EndsAt) return false;
            string? url = await FindAsync(course, column, listed, cancellationToken);
            if (url is null && IsRequested(column) && CanCreate(course)) url = await CreateAsync(round, column, cancellationToken);
            if (url is null && IsExpected(column, time.GetUtcNow())) round.ContinueBy(time.GetUtcNow() + SavePollInterval);
            if (url is null && column.Url.Length == 0) continue;

            // A column that was deleted in the LMS stays deleted until an instructor asks for it. A launch may have replaced it meanwhile.
            string newUrl = url ?? "";
            int maximum = url is null ? 0 : column.ScoreMaximum;
            await database.Set<LtiLineItem>().Where(row => row.Id == column.Id && row.Url == column.Url).ExecuteUpdateAsync(
                set => set.SetProperty(row => row.Url, newUrl).SetProperty(row => row.ScoreMaximum, maximum),
                cancellationToken);
        }

        if (reconciles)
        {
            var now = time.GetUtcNow();
            await database.Set<LtiCourse>().Where(row => row.Id == course.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.ColumnsReadAt, now), cancellationToken);
        }

        return true;
    }

    /// <summary>Compares paths, because a launch may name a column under another of the LMS's host names.</summary>
    private static bool IsDeleted(LtiLineItem column, List<JsonElement> listed) =>
        Uri.TryCreate(column.Url, UriKind.Absolute, out var url)
        && !listed.Exists(item => new Uri(ReadUrl(item)!).AbsolutePath == url.AbsolutePath);

    private static string? ReadUrl(JsonElement item) =>
        item.MemberText("id") is { } url && PlatformOrigins.ReadOrigin(url) is not null ? url : null;

    /// <summary>Records the listed columns that belong to the class's assignments or its total, as those of a copied course do.</summary>
    private async Task AdoptAsync(LtiCourse course, List<LtiLineItem> known, List<JsonElement> listed, CancellationToken cancellationToken)
    {
        var unused = listed.FindAll(item => !known.Exists(column => column.Url == ReadUrl(item)));
        if (unused.Count == 0) return;
        var assignmentIds = await database.Set<Assignment>().Where(row => row.ClassId == course.ClassId).Select(row => (Guid?)row.Id)
            .ToListAsync(cancellationToken);
        foreach (var assignmentId in assignmentIds.Append(null).Except(known.Select(column => column.AssignmentId)))
        {
            var column = new LtiLineItem { Id = Guid.CreateVersion7(time.GetUtcNow()), CourseId = course.Id, AssignmentId = assignmentId };
            if (await FindAsync(course, column, unused, cancellationToken) is not { } url) continue;
            column.Url = url;
            await database.InsertIfAbsentAsync(column, cancellationToken);
        }
    }

    /// <summary>The columns of a copied LMS course still name the assignments and the class of an earlier term.</summary>
    private IQueryable<Guid> EarlierResourceIds(LtiCourse course, LtiLineItem column)
    {
        var origins = database.Set<LtiAssignmentOrigin>();
        if (column.AssignmentId is { } id) return origins.Where(origin => origin.AssignmentId == id).Select(origin => origin.OriginalId);
        return
            from origin in origins
            join copy in database.Set<Assignment>() on origin.AssignmentId equals copy.Id
            join original in database.Set<Assignment>() on origin.OriginalId equals original.Id
            where copy.ClassId == course.ClassId
            select original.ClassId;
    }

    private async Task<string?> FindAsync(
        LtiCourse course, LtiLineItem column, List<JsonElement> listed, CancellationToken cancellationToken)
    {
        var originals = await EarlierResourceIds(course, column).ToListAsync(cancellationToken);
        var ownId = column.AssignmentId ?? course.ClassId;
        bool NamesResource(JsonElement item) =>
            Guid.TryParse(item.MemberText("resourceId"), out var id) && (id == ownId || originals.Contains(id));
        bool BelongsToLink(JsonElement item) =>
            column.ResourceLinkId.Length > 0 && item.MemberText("resourceLinkId") == column.ResourceLinkId;
        return listed.Where(BelongsToLink).Concat(listed.Where(NamesResource)).Select(ReadUrl).FirstOrDefault();
    }

    private async Task<string> CreateAsync(GradeRound round, LtiLineItem column, CancellationToken cancellationToken)
    {
        var assignment = await database.Set<Assignment>().AsNoTracking()
            .SingleOrDefaultAsync(row => row.Id == column.AssignmentId, cancellationToken);
        var item = new JsonObject
        {
            ["label"] = assignment is null ? round.Class.Name : AssignmentTexts.Title(assignment, content.Content),
            ["scoreMaximum"] = column.ScoreMaximum / 100m,
            ["resourceId"] = (column.AssignmentId ?? round.Class.Id).ToString(),
        };
        var response = await services.PostAsync(round.Registration, Scope, round.Course.LineItemsUrl!, ItemType, item, cancellationToken);
        return ReadUrl(response.ReadJson()) ?? throw new LmsException(LmsProblem.InvalidResponse, "The new line item has no usable id");
    }
}
