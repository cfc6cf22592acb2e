namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>The names of release levels in forms and in the API.</summary>
internal static class ReleaseLevelTexts
{
    public static string Unknown => T("score, answers, keys 중 하나여야 합니다.", "Must be score, answers or keys.");

    public static string Key(ReleaseLevel? level) => level switch
    {
        ReleaseLevel.Score => "score",
        ReleaseLevel.Answers => "answers",
        _ => "keys",
    };

    /// <returns>Null for an unknown name.</returns>
    public static ReleaseLevel? Parse(string key) =>
        Enum.GetValues<ReleaseLevel>().Cast<ReleaseLevel?>().FirstOrDefault(level => Key(level) == key);

    public static string Label(ReleaseLevel level) => level switch
    {
        ReleaseLevel.Score => T("점수만", "Score only"),
        ReleaseLevel.Answers => T("점수, 제출한 답안", "Score and own answers"),
        _ => T("점수, 제출한 답안, 정답", "Score, own answers and answer key"),
    };
}
