import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from on_starter import *


def pool_commits_prefix():
    producer, consumer = new_producer(), subscribe(SHORT_TIMEOUTS)
    pool, pending = ThreadPoolExecutor(4), deque()
    while True:
        pending.extend((record, pool.submit(write, producer, record)) for record in lab.poll(consumer))
        finished = []
        while pending and pending[0][1].done():
            record, work = pending.popleft()
            work.result()
            finished.append(record)
        if finished:
            consumer.commit(offsets=offsets_after(finished), asynchronous=False)


def worker_commits():
    producer, consumer = new_producer(), subscribe(SHORT_TIMEOUTS)
    worker = ThreadPoolExecutor(1)
    for records in batches(consumer):
        for record in records:
            worker.submit(write_and_commit, producer, consumer, record)


def thread_for_large_orders():
    producer, consumer = new_producer(), subscribe(SHORT_TIMEOUTS)
    for records in batches(consumer):
        for record in records:
            if lab.parse(record.value()).amount >= 1_000_000:
                threading.Thread(target=write, args=(producer, record)).start()
            else:
                write_and_commit(producer, consumer, record)


def pause_one_partition():
    producer, consumer = new_producer(), subscribe(SHORT_TIMEOUTS)
    worker = ThreadPoolExecutor(1)
    while True:
        record = consumer.poll(0.2)
        if record is None or record.error():
            continue
        work = worker.submit(write, producer, record)
        if lab.parse(record.value()).amount >= 1_000_000:
            partitions = [TopicPartition(lab.INPUT, record.partition())]
            consumer.pause(partitions)
            while not work.done():
                consumer.poll(0.2)
            consumer.resume(partitions)
        work.result()
        consumer.commit(message=record, asynchronous=False)


run(globals())
