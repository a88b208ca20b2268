"""The settings of a cluster that the comparisons for containers generate and compare."""

# Each key has its default, and then other values that three brokers can have.
KEYS = {
    "default.replication.factor": ["1", "2", "3"],
    "min.insync.replicas": ["1", "2"],
    "offsets.topic.replication.factor": ["3", "1", "2"],
    "unclean.leader.election.enable": ["false", "true"],
    "replica.lag.time.max.ms": ["30000", "10000", "20000"],
}
DATA = "/var/lib/kafka/data"


def variable_of(key: str) -> str:
    return "KAFKA_" + key.upper().replace(".", "_")


def settings_of(config: dict) -> dict:
    return {key: str(config.get(key, values[0])).strip().lower() for key, values in KEYS.items()}


def has_volume(folder: str, mounts: dict[str, bool]) -> bool:
    """`mounts` says for each target whether it is persistent. The images declare a VOLUME."""
    mounts = {DATA: False} | mounts
    parents = [target for target in mounts if f"{folder}/".startswith(f"{target}/")]
    return bool(parents) and mounts[max(parents, key=len)]


def audited(result: dict, scenario: dict) -> dict:
    """Returns the id, rack and volume of each node, and the settings of the brokers."""
    nodes = sorted([node["id"], node["rack"], node["volume"]] for node in result["read"]["nodes"])
    return {"nodes": nodes, "settings": settings_of(scenario["cluster"].get("config", {}))}
