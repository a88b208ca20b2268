# A distributed worker of Kafka Connect, with the settings that kind = "connect" gives it.
cat > "$ASSIZE_APP_DIR/worker.properties" <<END
bootstrap.servers=$KAFKA_BOOTSTRAP_SERVERS
group.id=connect
config.storage.topic=configs
offset.storage.topic=offsets
status.storage.topic=status
offset.storage.partitions=1
status.storage.partitions=1
offset.flush.interval.ms=10000
key.converter=org.apache.kafka.connect.json.JsonConverter
value.converter=org.apache.kafka.connect.json.JsonConverter
config.providers=env
config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
listeners=http://127.0.0.1:8083
plugin.discovery=service_load
END
exec java -XX:+UseSerialGC -cp "$KAFKA_JARS/*:plugins/*" \
    org.apache.kafka.connect.cli.ConnectDistributed "$ASSIZE_APP_DIR/worker.properties"
