using Microsoft.Data.Sqlite;

namespace KafkaQuiz.EndToEnd.Support;

/// <summary>The password hashes in the data folder of a server that has stopped.</summary>
internal static class StoredPasswords
{
    /// <summary>How a hash with OWASP's parameters begins.</summary>
    public const string Argon2id = "$argon2id$v=19$m=19456,t=2,p=1$";

    /// <summary>How a hash of ASP.NET Core Identity begins: its format marker and PBKDF2's hash function, HMAC-SHA512, in Base64.</summary>
    public const string Pbkdf2 = "AQAAAAI";

    /// <summary>What the server logs if managed code computes the password hashes.</summary>
    public const string NoLibsodium = "libsodium could not be loaded";

    public static string ReadHash(string dataFolder, string email = AccountHolder.Email)
    {
        // Opening the database itself would recover its log, which is for the next server to do.
        using var copy = new TemporaryFolder();
        foreach (string file in Directory.GetFiles(dataFolder, "kafkaquiz.db*"))
            File.Copy(file, Path.Combine(copy.Path, Path.GetFileName(file)));

        using var database = new SqliteConnection($"Data Source={Path.Combine(copy.Path, "kafkaquiz.db")};Pooling=False");
        database.Open();
        using var command = database.CreateCommand();
        command.CommandText = "SELECT PasswordHash FROM Users WHERE Email = $email";
        command.Parameters.AddWithValue("$email", email);
        return Assert.IsType<string>(command.ExecuteScalar());
    }
}
