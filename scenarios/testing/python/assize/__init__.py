"""Starts and steers a simulated Kafka cluster: docs/guides/applications.md."""

from .cluster import AssizeError, Cluster, Run
from .server import Server

__all__ = ["AssizeError", "Cluster", "Run", "Server"]
