namespace KafkaQuiz.Content.Figures;

/// <summary>A figure that is drawn from data, written as a fenced block <c>figure</c> in any Markdown text of the content.</summary>
/// <param name="Alt">What it shows, for who does not see it.</param>
public closed record Figure(string Alt);

/// <summary>Partitions as rows of records with their offsets.</summary>
/// <param name="Alt">What it shows.</param>
/// <param name="Rows">One row a partition.</param>
public sealed record LogFigure(string Alt, IReadOnlyList<LogRow> Rows) : Figure(Alt);

/// <summary>A partition's log.</summary>
/// <param name="Name">In front of the row.</param>
/// <param name="From">The first offset drawn.</param>
/// <param name="To">The last record's offset.</param>
/// <param name="Gone">Offsets that were deleted; drawn faintly.</param>
/// <param name="Marks">Labels below offsets; the one after the last record is the end of the log.</param>
public sealed record LogRow(string Name, int From, int To, IReadOnlyList<int> Gone, IReadOnlyList<(int Offset, string Label)> Marks);

/// <summary>Brokers, members or disks as boxes with things in them.</summary>
/// <param name="Alt">What it shows.</param>
/// <param name="Boxes">From left to right; they wrap on a narrow screen.</param>
public sealed record BoxesFigure(string Alt, IReadOnlyList<FigureBox> Boxes) : Figure(Alt);

/// <summary>A box.</summary>
/// <param name="Name">Its heading.</param>
/// <param name="IsDown">Whether it is drawn as failed.</param>
/// <param name="Items">What is in it, from top to bottom.</param>
public sealed record FigureBox(string Name, bool IsDown, IReadOnlyList<BoxItem> Items)
{
    /// <summary>The group that it belongs to, such as a consumer group: members beside one another share a frame with its name. Empty for none.</summary>
    public string Group { get; init; } = "";
}

/// <summary>Something in a box.</summary>
/// <param name="Text">Its label.</param>
/// <param name="Role">How it is drawn.</param>
public sealed record BoxItem(string Text, ItemRole Role);

/// <summary>What an item of a box is.</summary>
public enum ItemRole
{
    /// <summary>Just an item.</summary>
    Plain,

    /// <summary>A leader.</summary>
    Leader,

    /// <summary>A follower in sync.</summary>
    Follower,

    /// <summary>A replica that lags behind.</summary>
    Behind,
}

/// <summary>Things in columns, with arrows between them.</summary>
/// <param name="Alt">What it shows.</param>
/// <param name="Columns">Names from top to bottom, column by column.</param>
/// <param name="Arrows">From one name to another, with or without a label.</param>
public sealed record FlowFigure(string Alt, IReadOnlyList<IReadOnlyList<string>> Columns, IReadOnlyList<FlowArrow> Arrows) : Figure(Alt);

/// <summary>An arrow of a flow.</summary>
/// <param name="From">A name in a column.</param>
/// <param name="To">Another.</param>
/// <param name="Label">What is sent; may be empty.</param>
public sealed record FlowArrow(string From, string To, string Label);

/// <summary>Amounts to compare.</summary>
/// <param name="Alt">What it shows.</param>
/// <param name="Unit">Written behind each amount.</param>
/// <param name="Bars">Name and amount.</param>
public sealed record BarsFigure(string Alt, string Unit, IReadOnlyList<(string Name, decimal Amount)> Bars) : Figure(Alt);

/// <summary>A sequence of pictures that the reader steps through.</summary>
/// <param name="Alt">What the whole sequence shows.</param>
/// <param name="Steps">In order.</param>
public sealed record StepsFigure(string Alt, IReadOnlyList<FigureStep> Steps) : Figure(Alt);

/// <summary>One picture of a sequence.</summary>
/// <param name="Say">What happens in this step, shown above the picture.</param>
/// <param name="Figure">The picture; never a sequence itself.</param>
public sealed record FigureStep(string Say, Figure Figure);
