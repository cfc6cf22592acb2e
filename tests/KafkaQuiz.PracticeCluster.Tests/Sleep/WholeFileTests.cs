using KafkaQuiz.Practice.Sleep;

namespace KafkaQuiz.Practice.Tests.Sleep;

/// <summary>Saving with a rename that, as on Windows, refuses files which another program has open.</summary>
public sealed class WholeFileTests : SleepTest
{
    [Fact]
    public async Task Every_save_counts_while_another_program_has_the_file_open_and_none_comes_back_later()
    {
        await SaveAsync("first", _ => false);
        await SaveAsync("second", file => file == Path);
        await SaveAsync("third", file => file == Path);
        await SaveAsync("fourth", _ => false);

        Assert.Equal("fourth", await File.ReadAllTextAsync(Path, Cancel));
    }

    [Fact]
    public async Task A_save_waits_for_a_scanner_that_has_opened_the_new_file()
    {
        int refusals = 3;

        await SaveAsync("first", _ => refusals-- > 0);

        Assert.Equal("first", await File.ReadAllTextAsync(Path, Cancel));
    }

    [Fact]
    public async Task Deleting_also_removes_the_pending_save()
    {
        await SaveAsync("first", _ => false);
        await SaveAsync("second", file => file == Path);

        WholeFile.Delete(Path);

        Assert.Throws<FileNotFoundException>(() => WholeFile.OpenRead(Path));
    }

    private async Task SaveAsync(string text, Func<string, bool> isOpen)
    {
        await File.WriteAllTextAsync(Path + ".tmp", text, Cancel);
        await WholeFile.ReplaceAsync(Path + ".tmp", Path, (from, to) =>
        {
            if (isOpen(from)) throw new IOException("Sharing violation", unchecked((int)0x80070020));
            if (isOpen(to)) throw new UnauthorizedAccessException();
            File.Move(from, to, overwrite: true);
        });

        using var saved = new StreamReader(WholeFile.OpenRead(Path));
        Assert.Equal(text, await saved.ReadToEndAsync(Cancel));
    }
}
