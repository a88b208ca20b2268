"""Starts and steers a simulated Kafka cluster: docs/guides/fixtures.md."""

from .cluster import AssizeError, Cluster, Run
from .server import Server

__all__ = ["AssizeError", "Cluster", "Run", "Server"]
