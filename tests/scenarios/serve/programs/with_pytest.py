"""Tests with the fixture `kafka`, some of which must fail. fixture_test.py runs them in order."""

import os
import signal
import time
import unittest
from pathlib import Path

import pytest
from own_client import Client, batch, write_to_leader

from assize import AssizeError

small = pytest.mark.assize("small.toml", "--speed", 10)
seen = {}


def ports_of(kafka) -> list[int]:
    return [int(each.rsplit(":", 1)[1]) for each in kafka.bootstrap_servers.split(",")]


def topics_of(kafka) -> list[str]:
    return [each["name"] for each in kafka.cluster()["topics"]]


def lose_a_record(kafka):
    write_to_leader(ports_of(kafka), batch(b"kept"))
    kafka.fault(cut={"from": "broker-1", "to": ["broker-2", "broker-3"]})
    assert write_to_leader(ports_of(kafka), batch(b"lost"), acks=1) == 1
    kafka.crash("broker-1")
    assert write_to_leader(ports_of(kafka), batch(b"instead")) == 1


@pytest.fixture
def writes_before_and_after(kafka):
    assert write_to_leader(ports_of(kafka), batch(b"before")) == 0
    yield
    assert write_to_leader(ports_of(kafka), batch(b"after")) == 1


@small
@pytest.mark.parametrize("_", range(4))
def test_is_clean(_, kafka, writes_before_and_after):
    assert kafka.verdict()["stats"]["records_acked"] == 1
    assert seen.setdefault("shared", kafka.bootstrap_servers) == kafka.bootstrap_servers


@small
def test_leaves_a_client_open(kafka):
    seen["server"], seen["client"] = kafka, Client(ports_of(kafka)[0])


@small
def test_is_out_of_reach_of_that_client(kafka):
    assert kafka is not seen["server"] and not seen["server"].is_running()


@small
def test_steers(kafka):
    crash = kafka.crash("leader(orders-0)")
    with pytest.raises(AssizeError, match="broker-1 is down") as late:
        kafka.wait("healthy", timeout="10ms")
    with pytest.raises(AssizeError, match="crash: .*brokr-1") as refused:
        kafka.crash("brokr-1")
    assert (late.value.status, refused.value.status, refused.value.field) == (408, 400, "crash")
    kafka.heal(crash)
    kafka.wait({"fault": kafka.fault(pause="broker-2", duration="100ms"), "state": "over"})
    kafka.wait(timeout="5m")
    cut = kafka.fault(cut={"from": "broker-1", "to": "broker-2"})
    with pytest.raises(AssizeError, match="the link from broker-1 to broker-2 is cut"):
        kafka.wait("healthy", timeout="10ms")
    kafka.heal(cut)
    kafka.create_topic("invoices", partitions=2)
    assert sorted(topics_of(kafka)) == ["invoices", "orders"]
    with pytest.raises(AssizeError, match="TOPIC_ALREADY_EXISTS"):
        kafka.create_topic("invoices")


@small
def test_loses_as_it_expects(kafka):
    kafka.expect_loss()
    lose_a_record(kafka)


@small
def test_expects_a_loss_in_vain(kafka):
    kafka.expect_loss()
    write_to_leader(ports_of(kafka), batch(b"kept"))


@small
def test_misspells_its_fault(kafka):
    kafka.crash("leader(order-0)")
    write_to_leader(ports_of(kafka), batch(b"kept"))


@small
def test_violates(kafka):
    lose_a_record(kafka)


@pytest.mark.assize("small.toml", "--speed", 10, "--allow=lost")
def test_may_have_this_effect(kafka):
    lose_a_record(kafka)


@pytest.mark.parametrize("_", [pytest.param("allowed", marks=small), pytest.param(
    "denied", marks=pytest.mark.assize("small.toml", "--deny=duplicated"))])
def test_repeats_with_this_effect(kafka, _):
    kafka.fault(when={"event": "batch_appended", "partition": "orders-0"},
                reset={"from": ["clients"], "to": ["brokers"]})
    assert write_to_leader(ports_of(kafka), batch(b"twice")) == 1


@pytest.mark.assize("small.toml", "--set", "topic.0.config.max.message.bytes=10")
def test_is_rejected_with_this_effect(kafka):
    with Client(ports_of(kafka)[0]) as client:
        assert client.write(batch(b"too large")) is None


def test_fails_by_itself(kafka):
    assert topics_of(kafka) == ["its own mistake"]


@pytest.mark.usefixtures("kafka")
class WithUnittest(unittest.TestCase):
    def test_fails_in_unittest(self):
        self.fail()


def test_outlives_its_server(kafka):
    kafka.stop()


def test_has_a_server_again(kafka):
    assert topics_of(kafka) == []


@pytest.mark.assize("no_such_scenario")
def test_names_no_scenario(kafka):
    pass


@pytest.mark.assize(strict=True)
def test_has_a_keyword(kafka):
    pass


@pytest.mark.parametrize("_", range(2))
def test_in_a_session(_, kafka):
    assert kafka.bootstrap_servers == os.environ["KAFKA_BOOTSTRAP_SERVERS"]
    assert Path(os.environ["ASSIZE_APP_DIR"]).is_dir()
    assert Path(os.environ["ASSIZE_REPORT"]).exists()
    seen["client"] = Client(ports_of(kafka)[0])
    assert write_to_leader(ports_of(kafka), batch(b"first")) == 0


def test_accepts_too_much(kafka):
    Path(os.environ["ASSIZE_REPORT"]).write_text("accepted first\naccepted second\n")
    write_to_leader(ports_of(kafka), batch(b"first"))


@small
@pytest.mark.parametrize("sent", [2, 1, 0])
def test_accepts_two_and_sends(kafka, sent):
    for number, value in enumerate(["first", "second"]):
        kafka.accepted(value)
        if number < sent:
            write_to_leader(ports_of(kafka), batch(value.encode()))


def test_is_killed(kafka):
    children = Path(f"/proc/self/task/{os.getpid()}/children").read_text()
    if (fork := os.fork()) == 0:
        time.sleep(600)
        os._exit(0)
    Path("processes").write_text(f"{children} {fork}")
    os.kill(os.getpid(), signal.SIGKILL)
