# The application of compose.yaml, which sends 1,000 orders.
ARG BASE=docker.io/library/debian:12-slim
FROM ${BASE}
RUN apt-get update && apt-get install --yes --no-install-recommends python3-confluent-kafka
COPY producer.py /
CMD ["python3", "/producer.py"]
