using System.Globalization;
using System.Text.Json.Nodes;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Exchange;
using KafkaQuiz.Exchange.Importing.Kinds;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Quizzes.Questions;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Editing;

/// <summary>The editor of a question and its history. One form does everything without a script; the pressed button says what.</summary>
internal sealed class EditorPages(BankAccess access, ReadBank read, SaveQuestion save)
{
    // Room for an image somewhat over its limit, so that it gets the editor's message and the form is not lost.
    private static readonly BodyLimit Limit = new(16 * 1024 * 1024);

    public static void Map(RouteGroupBuilder bank)
    {
        bank.MapGet("/new", New).For(BankRole.Editor);
        bank.MapGet("/questions/{name}", ShowAsync).For(BankRole.Reader);
        bank.MapPost("/questions/{name}", PostAsync).For(BankRole.Reader).WithMetadata(Limit);
        bank.MapPost("/questions/{name}/retire", RetireAsync).For(BankRole.Editor);
        bank.MapGet("/questions/{name}/versions", VersionsAsync).For(BankRole.Reader);
        bank.MapGet("/images/{hash}", ImageAsync).For(BankRole.Reader);
    }

    // The new question has its address from the start, so that saving twice stores it once.
    private static IResult New(string bank, string? kind, BankAccess access) => QuestionKinds.TryParse(kind ?? "", out _)
        ? new SeeOther($"{access.Opened(bank).QuestionAddress(QuestionTexts.NewName())}?kind={kind}")
        : TypedResults.NotFound();

    private static Task<IResult> ShowAsync(string bank, string name, string? kind, string? saved, EditorPages pages, CancellationToken cancellationToken) =>
        pages.OpenAsync(bank, name, kind, saved is not null, cancellationToken);

    private static Task<IResult> PostAsync(string bank, string name, IFormCollection form, EditorPages pages, CancellationToken cancellationToken) =>
        pages.EditAsync(bank, name, form, cancellationToken);

    private static async Task<IResult> RetireAsync(
        string bank, string name, IFormCollection form, BankAccess access, SaveQuestion save, RetirementImpact impact,
        CancellationToken cancellationToken)
    {
        var opened = access.Opened(bank);
        bool needsCheck = form["retired"] == "1" && form["confirmed"] != "1";
        if (needsCheck && await impact.DescribeAsync(opened, name, cancellationToken) is { Count: > 0 } shortages)
            return ConfirmRetirementPage.Render(new() { Bank = opened, Name = name, Shortages = shortages });

        await save.RetireAsync(opened, name, form["retired"] == "1", cancellationToken);
        return new SeeOther(opened.Address);
    }

    private static async Task<IResult> VersionsAsync(string bank, string name, BankAccess access, ReadBank read, CancellationToken cancellationToken)
    {
        var opened = access.Opened(bank);
        if (await read.FindAsync(opened, name, cancellationToken) is not { } question) return TypedResults.NotFound();
        var versions = await read.ListVersionsAsync(opened, name, cancellationToken);
        return VersionsPage.Render(new() { Bank = opened, Question = question, Versions = versions });
    }

    private static async Task<IResult> ImageAsync(string bank, string hash, BankAccess access, ReadBank read, CancellationToken cancellationToken) =>
        await read.FindImageAsync(access.Opened(bank), hash, cancellationToken) is { } image
            ? TypedResults.File(image.Bytes, image.MediaType)
            : TypedResults.NotFound();

    private static int Number(string? typed) => int.TryParse(typed, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : 0;

    private async Task<IResult> OpenAsync(string key, string name, string? kindName, bool isSaved, CancellationToken cancellationToken)
    {
        var bank = access.Opened(key);
        if (await read.FindAsync(bank, name, cancellationToken) is { } stored)
        {
            var state = new EditorState(bank, name, stored.Yaml, stored.Title, stored.Revision) { IsSaved = isSaved };
            return await RenderAsync(state, asYaml: false, FormCollection.Empty, cancellationToken);
        }

        if (!bank.CanEdit || !QuestionKinds.TryParse(kindName ?? "", out var kind)) return TypedResults.NotFound();
        string starter = EditorFields.Starter(name, kind);
        return EditorPage.Render(new EditorState(bank, name, starter, "", 0) { Form = EditorForm.Parse(starter) });
    }

    private async Task<IResult> EditAsync(string key, string name, IFormCollection form, CancellationToken cancellationToken)
    {
        var bank = access.Opened(key);
        string action = form["do"].ToString();
        bool saves = action is "draft" or "publish";
        var upload = form.Files["image"] is { Length: > 0 } file ? file : null;
        if (!bank.CanEdit && (saves || upload is not null)) return TypedResults.NotFound();

        var errors = new FormErrors();
        bool wasYaml = form["view"] == "yaml";
        string yaml = form["yaml"].ToString().ReplaceLineEndings("\n");
        if (!wasYaml) yaml = EditorForm.Parse(yaml)?.Apply(form, errors) ?? yaml;
        var unread = errors.Keys.ToDictionary(path => path, path => form["f." + path].ToString());
        if (action == "convert") yaml = GraderSuggestion.Find(yaml)?.Yaml ?? yaml;
        if (upload is not null) yaml = await AttachAsync(bank, yaml, upload, errors, cancellationToken);

        var state = new EditorState(bank, name, yaml, form["title"].ToString(), Number(form["revision"]))
        {
            Errors = errors,
            Unread = unread,
            Seed = (int)((Number(form["seed"]) + (action == "variant" ? 1u : 0u)) % ShownVariants.PerQuestion),
            IsTried = action == "try",
            IsPosted = true,
            HasNewImage = upload is not null && !errors.ContainsKey("image"),
        };
        bool asYaml = unread.Count == 0 && (action == "yaml" || (wasYaml && action != "form"));
        if (saves && errors.Count == 0)
        {
            var result = await save.HandleAsync(bank, name, new(yaml, state.Title, state.Revision, action == "publish"), cancellationToken);
            if (result.Status == SaveStatus.Saved) return new SeeOther(state.Address + "?saved=1");
            if (result.Status == SaveStatus.Conflict)
            {
                errors[""] = T(
                    "편집하는 동안 다른 사용자나 다른 탭에서 이 문제를 변경하여 저장하지 못했습니다. 아래의 변경 내용을 반영한 뒤 다시 저장하세요.",
                    "Nothing was saved: somebody else, or another tab, has saved this question. Merge the differences, then save again.");
                state = state with { HasConflict = true, Revision = result.Stored!.Revision };
            }
            else
            {
                var shown = state with { Form = asYaml ? null : EditorForm.Parse(yaml) };
                errors[""] = T("저장하지 않았습니다. ", "Nothing was saved. ") + shown.Summarize(result.Problems.First(problem => problem.IsError));
            }
        }

        return await RenderAsync(state, asYaml, form, cancellationToken);
    }

    private async Task<string> AttachAsync(OpenBank bank, string yaml, IFormFile upload, FormErrors errors, CancellationToken cancellationToken)
    {
        if (QuestionYaml.Parse(yaml, out _) is not JsonObject tree)
        {
            errors["image"] = T("YAML의 오류를 수정한 뒤 그림을 올려 주세요.", "Correct the YAML before you add an image.");
            return yaml;
        }

        await using var content = upload.OpenReadStream();
        byte[] bytes = await ExchangeQuestions.ReadUploadAsync(content, QuestionImage.MaxBytes, cancellationToken);
        if (await save.UploadAsync(bank, bytes, cancellationToken) is not { } image)
        {
            errors["image"] = SaveQuestion.ImageError;
            return yaml;
        }

        tree["figure"] = image.Path;
        tree["figure-alt"] ??= T("문제의 그림", "Image of the question");
        return QuestionYaml.Write(tree);
    }

    private async Task<IResult> RenderAsync(EditorState state, bool asYaml, IFormCollection form, CancellationToken cancellationToken)
    {
        var (reading, _) = await save.ValidateAsync(state.Bank, state.Name, state.Yaml, cancellationToken);
        var stored = await read.FindAsync(state.Bank, state.Name, cancellationToken);
        state = state with
        {
            Stored = stored,
            Form = asYaml ? null : EditorForm.Parse(state.Yaml),
            Problems = reading.Problems,
            AskedIn = stored?.PublishedVersion > 1 ? await read.ListAskedInAsync(state.Bank, state.Name, cancellationToken) : [],
        };
        if (reading.Question is { } question)
        {
            var variant = question.Vary((ulong)state.Seed);
            var fields = variant.Fields.Select(field => (field, form[QuestionForm.Name(1, field)].OfType<string>().ToArray()));
            state = state with { Preview = new RunItem(1, variant, state.IsTried ? Response.Of([.. fields]) : Response.Empty, 0, null, []) };
        }

        var page = EditorPage.Render(state).WithStatus(state.Errors);
        if (state.HasConflict) page.StatusCode = StatusCodes.Status409Conflict;
        return page;
    }
}
