namespace KafkaQuiz.Data.Banks;

/// <summary>How much of a bank the assignments of a class can ask.</summary>
public enum BankClassAccess
{
    /// <summary>Every published question, including those that are added later.</summary>
    All,

    /// <summary>Only <see cref="BankClassGrant.Questions"/>, unless an instructor of the class can open the bank.</summary>
    Existing,

    /// <summary>The owner has revoked the access.</summary>
    None,
}

/// <summary>A class's access to a bank. A class without a row can ask every question that is published now.</summary>
public sealed class BankClassGrant
{
    public string BankKey { get; set; } = "";

    public Guid ClassId { get; set; }

    public BankClassAccess Access { get; set; }

    /// <summary>For <see cref="BankClassAccess.Existing"/>, the names of the questions, separated by spaces.</summary>
    public string Questions { get; set; } = "";
}
