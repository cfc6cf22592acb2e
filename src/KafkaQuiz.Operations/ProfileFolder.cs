namespace KafkaQuiz.Operations;

/// <summary>The data folder of <c>kafkaquiz start</c>. It depends on the user alone, so every version and copy finds the same data.</summary>
public static class ProfileFolder
{
    /// <returns>Null for a user without a home folder.</returns>
    public static string? Find()
    {
        // Not Windows' roaming profile or Documents: synchronisation would copy the database while it is being written.
        string parent = Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify);
        return parent.Length == 0 ? null : Path.Combine(parent, OperatingSystem.IsLinux() ? "kafkaquiz" : "KafkaQuiz");
    }
}
