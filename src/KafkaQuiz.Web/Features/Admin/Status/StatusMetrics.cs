using System.Diagnostics.Metrics;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Admin.Status;

/// <summary>Publishes the figures of the status page as gauges. A timer reads them, because a gauge's callback cannot wait.</summary>
internal sealed class StatusMetrics : RecurringWork<ReadStatus>
{
    public const string MeterName = "KafkaQuiz.Status";

    private volatile SiteStatus? _latest;

    public StatusMetrics(IMeterFactory meters, Scoped<ReadStatus> jobs, TimerServices services)
        : base("status-metrics", TimeSpan.FromSeconds(30), jobs, services)
    {
        var meter = meters.Create(MeterName, ProductVersion.Text);
        AddGauge("problems", "{problem}", status => status.Problems.Count);
        AddGauge("nodes", "{node}", status => status.Nodes.Count);
        AddGauge("disk.usage", "By", status => status.Disk.IsKnown ? status.Disk.Used : null);
        AddGauge("disk.limit", "By", status => status.Disk.IsKnown ? status.Disk.Limit : null);
        AddGauge("memory.usage", "By", status => status.Memory.Used);
        AddGauge("memory.limit", "By", status => status.Memory.Limit);
        AddGauge("labs.open", "{lab}", status => status.Labs.Used);
        AddGauge("labs.limit", "{lab}", status => status.Labs.Limit);
        AddGauge("exams.running", "{exam}", status => status.RunningExams.Count);
        AddGauge("exams.learners", "{learner}", status => status.RunningExams.Sum(exam => exam.Learners));
        AddGauge("exams.coming", "{exam}", status => status.ComingExams.Count);
        AddGauge("jobs.failing", "{job}", status => status.FailingJobs.Count);
        AddGauge("mail.delayed", "{mail}", status => status.DelayedMails);
        AddGauge("mail.failed", "{mail}", status => status.FailedMails);
        AddGauge("backup.age", "s", status => (long?)(Time.GetUtcNow() - status.LastBackupAt)?.TotalSeconds);

        void AddGauge(string name, string unit, Func<SiteStatus, long?> read) =>
            meter.CreateObservableGauge("kafkaquiz." + name, () => Observe(read), unit);
    }

    protected override async Task TurnAsync(ReadStatus job, CancellationToken cancellationToken)
    {
        try
        {
            _latest = await job.HandleAsync(cancellationToken);
        }
        catch
        {
            // Old figures would say that all is well.
            _latest = null;
            throw;
        }
    }

    private IEnumerable<Measurement<long>> Observe(Func<SiteStatus, long?> read)
    {
        if (_latest is { } status && read(status) is { } value) yield return new(value);
    }
}
