"""Reads the settings of the clients from the scenario that the audit emits."""


def clients_in(scenario: dict) -> dict[str, dict[str, str]]:
    """Returns the settings by the Java client's keys. An id is "set" if it has any value."""
    producer, consumer = scenario["producer"][0], scenario["consumer"][0]
    transactions = {"transactional.id": "set"} if "transactional_id" in producer else {}
    commits = {"enable.auto.commit": str(consumer["commit"] == "auto").lower(),
               "stores early": str(consumer.get("concurrent", False)).lower()}
    return {"producer": producer.get("config", {}) | transactions,
            "consumer": consumer.get("config", {}) | commits}
