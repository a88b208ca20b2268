"""The table of harms. Each row says how to cause one harm on each target, and how it must show.

The checkers know neither the planted bugs nor the bugs of the application. The harmless twin of a
cell is the same command without the bug.
"""

from typing import NamedTuple


class Sign(NamedTuple):
    """What verdict.json must have."""
    guarantee: str | None  # This one is violated.
    effect: str | None  # This one has occurred.


class InApplication(NamedTuple):
    """A harm in scenarios/billing.toml. `bug` is one of billing.py, and `planted` of the model."""
    sign: Sign
    bug: str | None = None
    planted: str | None = None
    faults: str = ""


class Harm(NamedTuple):
    """The name of a row is that of its scenario, and selects its bug in PlantBugs.java."""
    planted: str
    sign: Sign
    in_application: InApplication
    sign_with_real_client: Sign | None = None  # By default, it is `sign`.
    set_for_real_client: tuple[str, ...] = ()  # Values for --set.


LOST = Sign("durability.acked-survives", "lost")
TORN = Sign("atomicity.transaction", "torn")
ABORTED_READ = Sign("isolation.read-committed", "torn")
CRASH_AFTER_COMMIT = """
    { crash = "app", when = { service = "db", response = "COMMIT", nth = 3 }, for = "1s" }"""
CRASH_OF_COORDINATOR = """
    { at = "0s", message = { api = "Fetch", from = "brokers", fate = "hold" }, for = "2s" },
    { at = "1900ms", crash = "coordinator(billing)", for = "5s" },
    { at = "1900ms", crash = "app", for = "4s" }"""

HARMS = {
    "loss": Harm(
        "acknowledge_before_isr", LOST,
        InApplication(Sign("app.at-least-once", "lost"), bug="drops_an_invoice")),
    "early-deletion": Harm(
        "retention_before_due", LOST,
        InApplication(LOST, planted="retention_before_due")),
    # Without [app], no guarantee covers the records that a real group processes.
    "skip": Harm(
        "fetched_offset_too_high", Sign("delivery.at-least-once", "skipped"),
        InApplication(Sign("app.at-least-once", "skipped"), bug="drops_an_order"),
        sign_with_real_client=Sign(None, "skipped")),
    "duplicate": Harm(
        "sequences_ignored", Sign("delivery.at-most-once", "duplicated"),
        InApplication(Sign("app.at-most-once", "duplicated"), bug="bills_again",
                      faults=CRASH_AFTER_COMMIT)),
    # librdkafka retries the rejected batch only if it does not learn that a later one succeeded.
    "reordering": Harm(
        "sequences_ignored", Sign("order.producer", "reordered"),
        InApplication(Sign("app.order", "reordered"), bug="sorts_backwards"),
        set_for_real_client=('fault.4={at="2800ms", reset={from="outside", to="broker-1"}}',)),
    "torn-transaction": Harm(
        "commit_marker_aborts", TORN,
        InApplication(TORN, planted="commit_marker_aborts")),
    "aborted-read": Harm(
        "aborted_list_misses_last", ABORTED_READ,
        InApplication(ABORTED_READ, bug="reads_uncommitted")),
    # The group reads some records again, as its twin does. Only the guarantee tells them apart.
    "lost-commit": Harm(
        "offsets_before_replicated", Sign("group.offsets-survive", "duplicated"),
        InApplication(Sign("group.offsets-survive", None), planted="offsets_before_replicated",
                      faults=CRASH_OF_COORDINATOR),
        sign_with_real_client=Sign("group.offsets-survive", None)),
    # A session does not wait for open transactions at its end, but it sees the missed timeout.
    "stall": Harm(
        "transaction_never_times_out", Sign("liveness.transactions-close", "stuck"),
        InApplication(Sign("app.progress", "stuck"), bug="waits_for_its_own_lock"),
        sign_with_real_client=Sign("liveness.timeouts-enforced", None)),
}
