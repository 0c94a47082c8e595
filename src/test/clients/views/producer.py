# Run by scripts/views-test: producer.py BROKER TOPIC CODEC. Writes 1 KB records to three partitions, and prints "partition offset"
# for the 1% that have the header region=eu. Partition 0 ends with such a record, partition 1 does not, and partition 2 has none.
import json
import random
import sys

from kafka import KafkaProducer

broker, topic, codec = sys.argv[1:]
producer = KafkaProducer(bootstrap_servers=broker, acks="all", linger_ms=20, batch_size=64 << 10, retries=20,
                         max_in_flight_requests_per_connection=1, compression_type=None if codec == "none" else codec)
rng = random.Random(1)
matching = []
for number in range(2_000):
    for partition, matches in enumerate([number % 100 == 99, number % 50 == 0, False]):
        value = json.dumps({"n": number, "text": rng.randbytes(500).hex()}).encode()
        sent = producer.send(topic, value, partition=partition, headers=[("region", b"eu" if matches else b"us")])
        if matches:
            matching.append(sent)
producer.flush()
for sent in matching:
    print(sent.get().partition, sent.get().offset)
