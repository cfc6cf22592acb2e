namespace KafkaQuiz.Data.Sqlite;

/// <summary>SQLite did not take a setting without which answers could be lost, as on a network file system.</summary>
public sealed class NotDurableException(string file, string setting, string? actual) : IOException(
    $"{file}: 이 디스크에서는 답을 안전하게 저장할 수 없습니다(SQLite {setting}: {actual}). 데이터 폴더를 이 컴퓨터의 디스크로 옮기세요(./run --data 폴더). / "
    + $"{file}: answers would not be safe on this disk (SQLite {setting}: {actual}). Put the data folder on a local disk: ./run --data FOLDER.");
