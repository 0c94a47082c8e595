# Run by scripts/views-test: consumer.py BROKER GROUP VIEW. Prints "partition offset" for each record until it is stopped.
import json
import sys

from kafka import KafkaConsumer

broker, group, view = sys.argv[1:]
consumer = KafkaConsumer(view, bootstrap_servers=broker, group_id=group, auto_offset_reset="earliest",
                         auto_commit_interval_ms=200, value_deserializer=json.loads)
while True:
    for records in consumer.poll(timeout_ms=200).values():
        for record in records:
            print(record.partition, record.offset, flush=True)
