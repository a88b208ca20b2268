#!/usr/bin/python3
"""`./assize bench scale`: the cost of long runs and large clusters (docs/findings/measurements.md).

Each figure is measured from outside, on whole commands, so that an earlier program can be measured
in the same way. Times are CPU seconds unless a real client takes part.
"""

import argparse
import json
import os
import random
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from types import SimpleNamespace

# A client for the cluster in KAFKA_BOOTSTRAP_SERVERS. It prints JSON.
CLIENT = """
import json, os, statistics, sys, time, uuid
from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, NewTopic
trips, records, most_per_s = map(int, sys.argv[1:4])
servers = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
admin, topic, errors = AdminClient(servers), f"bench-{uuid.uuid4()}", []
admin.create_topics([NewTopic(topic, 1, 3, config=json.loads(sys.argv[4]))])[topic].result(60)
def seconds_for(count, producer):
    begin = time.perf_counter()
    for first in range(0, count, 1000):
        while len(producer) > 300_000 or first > most_per_s * (time.perf_counter() - begin):
            producer.poll(0.001)
        for _ in range(min(1000, count - first)):
            producer.produce(topic, b"x" * 100)
    assert producer.flush(300) == 0 and not errors, errors[:1]
    return time.perf_counter() - begin
config = {**servers, "acks": "all", "queue.buffering.max.messages": 1_000_000,
          "delivery.report.only.error": True, "on_delivery": lambda error, _: errors.append(error)}
single = Producer({**config, "linger.ms": 0})
trip = statistics.median([seconds_for(1, single) for _ in range(trips)][trips // 3:])
many = Producer(config)
seconds_for(1, many)  # A new producer may wait a second before it asks for the topic's metadata.
rate = records / seconds_for(records, many)
admin.delete_topics([topic])[topic].result(60)
print(json.dumps({"round_trip_ms": trip * 1e3, "records_per_s": rate}))
"""
HUNTED = sorted(Path(__file__).resolve().parent.glob("hunt_*.toml"))
CRASH = 'fault = [{ at = "5s", crash = "broker-1", for = "10s" }]'


def measured(*command, **environment) -> SimpleNamespace:
    """Runs a command in the working directory. A failure ends the benchmark."""
    with subprocess.Popen(list(map(str, command)), stdout=subprocess.PIPE, text=True,
                          env={**os.environ, **environment}) as process:
        output = process.stdout.read()
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode != 0:
        print(f"{output}{command[0]} {command[1]} ended with {process.returncode}", file=sys.stderr)
        sys.exit(70)
    return SimpleNamespace(cpu_s=usage.ru_utime + usage.ru_stime, rss_mib=usage.ru_maxrss / 1024,
                           output=output)


def run(program, seconds, rate, partitions=3, brokers=3, more="", group='group = "g", '):
    """Runs a producer and a consumer on one topic. Partitions beyond 100 are in idle topics."""
    topics = "".join(f'{{ name = "t{first}", partitions = {min(100, partitions - first)} }},'
                     for first in range(0, partitions, 100))
    Path("bench.toml").write_text(f"""
        cluster = {{ brokers = {brokers} }}
        topic = [{topics}]
        producer = [{{ topic = "t0", rate = {rate or 100}{"" if rate else ", records = 1"} }}]
        consumer = [{{ {group}topics = ["t0"] }}]
        phases = {{ faults = "{seconds}s" }}
        {more}""")
    cost = measured(program, "run", "bench.toml", "--quiet")
    cost.stats = json.loads(Path("out/latest/verdict.json").read_text())["stats"]
    return cost


class Benchmark:
    """A method for each part. It returns its figures, or None if it lacks an option."""

    PARTS = "kafka records retention hour partitions idle hunt check throughput operation".split()

    def __init__(self, options):
        self.options = options
        self.program = options.program

    def scaled(self, full: int) -> int:
        return max(1, round(full * self.options.size / 100))

    def pairs(self, first, second) -> list:
        """The two take turns, so that a slowdown of the machine affects both."""
        return [(first(), second()) for _ in range(self.options.pairs)]

    def speed_to_before(self, work):
        if not self.options.before:
            return None
        pairs = self.pairs(lambda: work(self.options.before), lambda: work(self.program))
        return {"speed_to_before": statistics.median(old.cpu_s / new.cpu_s for old, new in pairs)}

    def kafka(self):
        if not self.options.kafka:
            return None
        client = [sys.executable, "-c", CLIENT, 1500, self.scaled(300_000), 10**9, "{}"]
        pairs = self.pairs(
            lambda: measured(self.program, "serve", "--port=0", "--quiet", "--", *client),
            lambda: measured(*client, KAFKA_BOOTSTRAP_SERVERS=self.options.kafka))
        pairs = [[json.loads(each.output) for each in pair] for pair in pairs]
        return {f"{key}_to_kafka": statistics.median(own[key] / real[key] for own, real in pairs)
                for key in pairs[0][0]}

    def records(self):
        runs = [run(self.program, 20, self.scaled(rate), group="")
                for rate in (12_500, 25_000, 50_000, 100_000)]
        costs = costs_of([each.stats["records_acked"] for each in runs], runs)
        (first, _, first_mib), (last, _, last_mib) = costs[-2:]
        return {"bytes_per_record": (last_mib - first_mib) * 2**20 / (last - first), "costs": costs}

    def retention(self):
        topic = json.dumps({"retention.bytes": str(64 << 20), "segment.bytes": str(16 << 20),
                            "file.delete.delay.ms": "1000"})
        cost = measured(self.program, "serve", "--port=0", "--quiet",
                        "--set=cluster.config.log.retention.check.interval.ms=1000", "--",
                        sys.executable, "-c", CLIENT, 1, self.scaled(60_000_000), 100_000, topic)
        return {"records_per_s": json.loads(cost.output)["records_per_s"], "rss_mib": cost.rss_mib}

    def hour(self):
        lengths = [self.scaled(minutes * 60) for minutes in (15, 30, 45, 60)]
        crash = 'fault = [{{ at = "{}s", crash = "broker-1", for = "{}s" }}]'
        runs = [run(self.program, seconds, 10, more=crash.format(seconds // 2, self.scaled(60)))
                for seconds in lengths]
        report_mb = Path("out/latest/report.html").stat().st_size / 1e6
        return {"rss_mib": runs[-1].rss_mib, "report_mb": report_mb,
                "costs": costs_of(lengths, runs)}

    def partitions(self):
        def cluster(brokers):
            return run(self.program, 20, 100, self.scaled(400 * brokers), brokers, CRASH)
        pairs = self.pairs(lambda: cluster(5), lambda: cluster(50))
        runs = [pairs[0][0], cluster(20), cluster(35), pairs[0][1]]
        return {"cpu_large_to_small": statistics.median(b.cpu_s / a.cpu_s for a, b in pairs),
                "rss_mib": runs[-1].rss_mib,
                "costs": costs_of([self.scaled(400 * each) for each in (5, 20, 35, 50)], runs)}

    def idle(self):
        return self.speed_to_before(lambda program: run(program, self.scaled(1800), 0, 6))

    def hunt(self):
        return self.speed_to_before(lambda program: measured(
            program, "hunt", *HUNTED, "--seed=1", "-j1", "--quiet", "--runs", self.scaled(100)))

    def check(self):
        if self.options.before:
            run(self.options.before, 20, self.scaled(8_000))
        return self.speed_to_before(
            lambda program: measured(program, "check", "out/latest/history.jsonl", "--ww-deps"))

    def throughput(self):
        """Runs scenarios of the library. The rates are those of each of their producers."""
        figures = {}
        for name, rate in (("backlog", 20_000), ("backlog_fast", 20_000), ("100k", 25_000)):
            cost = measured(self.program, "run", f"throughput_{name}", "--quiet",
                            f"--set=producer.0.rate={self.scaled(rate)}")
            figures |= {f"{name}_cpu_s": cost.cpu_s, f"{name}_rss_mib": cost.rss_mib}
        return figures

    def operation(self):
        """Audits the replacement of two brokers, which a rolling restart follows."""
        exact = measured(self.program, "audit", "--allow=one-more-fault",
                         *operation_on(100, self.scaled(200_000)))
        began = time.monotonic()
        whole = measured(self.program, "audit", "-j2", *operation_on(12, self.scaled(3_000)))
        return {"exact_cpu_s": exact.cpu_s, "exact_rss_mib": exact.rss_mib,
                "simulated_wall_s": time.monotonic() - began, "simulated_cpu_s": whole.cpu_s}


def operation_on(brokers: int, partitions: int) -> list[str]:
    """Writes the outputs of Kafka's tools, and returns the arguments of the audit."""
    chance = random.Random(1)
    racks = [list(range(first, brokers + 1, 3)) for first in (1, 2, 3)]
    new = {1: 3 * brokers + 1, 2: 3 * brokers + 2}
    sizes = {each: [] for each in [*range(1, brokers + 1), *new.values()]}
    lines, moves = [], []
    for number in range(partitions):
        topic = f"company.events.topic-{number // 10}"
        if number % 10 == 0:
            lines.append(f"Topic: {topic}\tPartitionCount: {min(10, partitions - number)}\t"
                         "ReplicationFactor: 3\tConfigs: min.insync.replicas=2,retention.ms="
                         f"{chance.randint(1, 99) * 3_600_000}")
        replicas = [chance.choice(rack) for rack in chance.sample(racks, 3)]
        ids = ",".join(map(str, replicas))
        lines.append(f"\tTopic: {topic}\tPartition: {number % 10}\tLeader: {replicas[0]}\t"
                     f"Replicas: {ids}\tIsr: {ids}\tElr: \tLastKnownElr: ")
        for each in replicas:
            sizes[each].append({"partition": f"{topic}-{number % 10}", "offsetLag": 0,
                                "size": chance.randrange(10**10), "isFuture": False})
        if new.keys() & replicas:
            moves.append({"topic": topic, "partition": number % 10,
                          "replicas": [new.get(each, each) for each in replicas]})
    Path("topics.txt").write_text("\n".join(lines))
    Path("sizes.txt").write_text(json.dumps({"brokers": [
        {"broker": each, "logDirs": [{"partitions": own}]} for each, own in sizes.items()]},
        separators=(",", ":")))
    Path("move.json").write_text(json.dumps({"version": 1, "partitions": moves}))
    Path("server.properties").write_text("process.roles=broker\ncontroller.quorum.voters=999@a:1")
    return ["topics.txt", "sizes.txt", "server.properties", "--reassign=move.json", "--quiet",
            "--throttle=50MB/s", "--remove=1,2", "--restart=all",
            "--racks=" + ",".join(f"{each}:{each % 3}" for each in sizes)]


def costs_of(sizes, runs) -> list:
    return [[size, each.cpu_s, each.rss_mib] for size, each in zip(sizes, runs)]


def print_part(part: str, figures):
    if figures is None:
        print(f"{part:<12}needs {'--kafka' if part == 'kafka' else '--before'}")
    for key, value in (figures or {}).items():
        rows = [f"{value:>12.2f}"] if key != "costs" else [
            "{:>12} {:8.2f} s {:6.0f} MiB".format(*row) for row in value]
        print("\n".join(f"{part:<12}{key:<28}{row}" for row in rows), flush=True)


def main():
    parser = argparse.ArgumentParser(prog="./assize bench scale", description=__doc__)
    parser.error = lambda message: parser.exit(64, f"assize: {message}\n")
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--before", type=os.path.abspath)
    parser.add_argument("--kafka")
    parser.add_argument("--size", type=int, default=100)
    parser.add_argument("--pairs", type=int, default=5)
    parser.add_argument("--only", type=lambda text: text.split(","), default=Benchmark.PARTS)
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    if min(options.size, options.pairs) < 1:
        parser.error("--size and --pairs are numbers from 1")
    if not set(options.only) <= set(Benchmark.PARTS):
        parser.error(f"the parts of --only are {', '.join(Benchmark.PARTS)}")
    if options.before and not os.access(options.before, os.X_OK):
        parser.error(f"--before is {options.before}, which is not a program")

    figures = {"size_percent": options.size, "pairs": options.pairs}
    for part in options.only:
        with tempfile.TemporaryDirectory() as folder:
            os.chdir(folder)
            figures[part] = getattr(Benchmark(options), part)()
        if not options.json:
            print_part(part, figures[part])
    if options.json:
        print(json.dumps(figures))


if __name__ == "__main__":
    main()
