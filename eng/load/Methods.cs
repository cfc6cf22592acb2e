namespace KafkaQuiz.Load;

/// <summary>The part of <c>--help</c> that says how each scenario measures.</summary>
internal static class Methods
{
    public const string Help = """
        측정 방법(영어) / Methods
        Build the server first: dotnet build -c Release src/KafkaQuiz.Web. It is started on a free port and a temporary folder; TMPDIR
        chooses the disk. Two runs can differ by 20 %, so compare versions with --baseline and not across runs.

        page, one  Each learner starts a chapter quiz of 20 questions, saves and submits through the API, and waits for every
                   acknowledgement. A warm-up as long as the measurement is excluded. Without --rate, the latencies are those at saturation.
        journey    Eight learners at a time go from the chapter's page to the result. Each figure is the median of three turns of
                   64 attempts, after eight turns of warm-up. PostgreSQL's own CPU time is not included.
        costs      Averages of 400 requests. Allocations and statements hardly depend on the machine, so they suit git bisect.
        features   Takes about 20 minutes, on SQLite; the commands need src/KafkaQuiz.Cli built. A class of 300 (--learners, 10 to 500) has
                   40 assignments with results, a quiz that 40 learners took, a work log of 30 commands and a bank of 30 questions; the
                   larger one has ten times the people, commands and questions. Each request is sent once, and then averaged over 250 ms
                   of CPU time or 30 repeats. The servers run without tiered compilation, so that one request warms them up; a server
                   that has run for long is somewhat faster. Sizes are before compression. A dash is a feature that a version lacks.
                   Writes come last (--only write). One through a page includes its form and the page that follows. Background work
                   counts as far as it runs before the answer, so the rows that change a whole class vary most.
        exam       Learners start within 10 s, answer at different speeds and submit. Each opens the pages, listens to the clock's event
                   stream, and resends unacknowledged answers. A page is timed from the click to the last byte, including redirects.
                   Accounts are seeded beforehand, and 30 learners take another quiz as a warm-up. --kill strikes when half of the answers
                   are saved. A temporary PostgreSQL does not sync to disk. The exit code is 1 if an acknowledged answer is lost, or if
                   a learner has to sign in again or sees an error.
        live       Times an answer until it is on the instructor's page, and the extra time until it is on the learners' clocks.
        hall       An answer comes every --seconds divided by 20. Cached scripts and styles are not requested. An LMS launch opens a window
                   of its own, not a frame. KAFKAQUIZ_EXAM_REHEARSAL=off shows what the server's rehearsal saves.
        targets    Takes about 50 minutes. The JIT share is the runtime's compilation time divided by the server's CPU time; the former
                   includes waits for a core, so it is an upper bound. "thinking" counts the round trips of a learner who does nothing.
                   "sign-in" copies to all accounts the hash that the server under test made for the instructor.
        scaling    Takes about 40 minutes, on a PostgreSQL that syncs to disk. For each ratio, two servers take turns for a warm-up and
                   three rounds, and the round with the median ratio is shown.
        labs       Guests open four standard labs and listen to their event streams, on SQLite and with the default limits. A tick is the
                   time from sending a command to receiving the new task list. After a warm-up round, the measured rounds and a rest of
                   65 s, CPU time is measured for 30 idle seconds; it includes the server's own background work. Then nine
                   learners, one after another, each run one of three heavy commands; the figures are medians.
        crowded    Adds three consumers and three examinees for every ten labs, and a runaway command for every fifty. "Beside a
                   runaway" are the ticks of those learners, who work in their other terminal; they count among all ticks too.
                   Three other learners each run a perf test of 24,000 records of 1 KiB, as some labs ask.
        lesson     Learners have the lesson page open. The time runs from sending the instructor's form to the last byte of the question in
                   each learner's stream, without a browser's drawing. One node uses SQLite, several share a PostgreSQL.
        overview   The classes have 40 assignments with results, but no stored answers, lab verdicts or date to complete by. The figure is
                   the server's CPU time for a page, without the first read of an assignment's answers.
        staff      An examinee saves an answer every 10 ms on SQLite, while the instructor of another class takes one action after another.
                   That class has 40 assignments, a marked essay, a lab with evaluations, and a running exam. The figure is the longest save
                   until an action's background work has ended. A class of 100 goes first, so that the actions' code is compiled.
                   Automatic reminders are not measured. With 5,000 learners it takes ten minutes.
        roster     Previews and imports a file of 2,000 rows and 4 MiB into one class after another.
        analysis   50,000 learners have taken a quiz of 20 questions. The pages are timed at the first request, which reads every answer,
                   with a warm cache, and after 100 new attempts.
        """;
}
