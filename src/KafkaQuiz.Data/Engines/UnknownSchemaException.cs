namespace KafkaQuiz.Data.Engines;

/// <summary>The database holds migrations that this program does not know.</summary>
public class UnknownSchemaException(string place, IReadOnlyList<string> migrations) : Exception(
    $"{place}: 다른 버전의 KafkaQuiz가 만든 데이터베이스입니다({string.Join(", ", migrations)}). 그 버전으로 실행하거나, 개발 중이라면 데이터 폴더를 지우세요. / "
    + $"{place} was created by another version of KafkaQuiz ({string.Join(", ", migrations)}). Run that version, or delete the data folder while developing.");
