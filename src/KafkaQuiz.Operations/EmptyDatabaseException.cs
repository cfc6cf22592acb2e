namespace KafkaQuiz.Operations;

/// <summary>The database has no tables of KafkaQuiz, so it is most likely not the one that was meant.</summary>
public sealed class EmptyDatabaseException(string place) : Exception(
    $"{place}: KafkaQuiz의 테이블이 없는 데이터베이스입니다. 서버가 쓰는 데이터베이스가 맞는지 확인하세요. / "
    + "this database has no KafkaQuiz tables. Check that it is the one that the server uses.");
