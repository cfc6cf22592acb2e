namespace KafkaQuiz.Content.Labs;

/// <summary>A check of how the work was done. Only a practice cluster's journal tells.</summary>
/// <param name="IfKnown"><c>if-known: true</c>: it holds where no journal is kept, so that the lab can be done on a cluster of one's own, too.</param>
public closed record JournalCheck(bool IfKnown = false) : Check
{
    public override bool NeedsJournal => !IfKnown;

    public override bool IsLooserElsewhere => IfKnown;
}
