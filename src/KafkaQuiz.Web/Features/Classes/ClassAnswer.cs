namespace KafkaQuiz.Web.Features.Classes;

/// <summary>What came of a use case: its result, what is wrong with the form, or that its subject is missing.</summary>
internal readonly union ClassAnswer<T>(T, FormErrors, Missing)
    where T : notnull
{
    public bool IsDone => Value is T;

    public FormErrors? Errors => Value as FormErrors;

    /// <summary>An answer without a result, as that of the use case that asked.</summary>
    public ClassAnswer<TOther> ToRefusal<TOther>()
        where TOther : notnull => this is FormErrors errors ? errors : new Missing();

    /// <summary>The same for a client of the API.</summary>
    public Results<Ok<TJson>, NotFound, ValidationProblem> ToApi<TJson>(Func<T, TJson> json) => this switch
    {
        FormErrors errors => errors.ToProblem(),
        Missing => TypedResults.NotFound(),
        T result => TypedResults.Ok(json(result)),
    };

    /// <summary>The same where there is nothing to tell.</summary>
    public Results<NoContent, NotFound, ValidationProblem> ToApi() => this switch
    {
        FormErrors errors => errors.ToProblem(),
        Missing => TypedResults.NotFound(),
        T => TypedResults.NoContent(),
    };
}
