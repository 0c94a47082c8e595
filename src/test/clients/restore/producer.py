"""The librdkafka client of RestoreRounds, which describes its arguments and its output."""
import itertools
import sys
import threading
import time

from confluent_kafka import KafkaError, KafkaException, Producer

bootstrap, name = sys.argv[1:]


def report(*words):
    sys.stdout.write(" ".join(map(str, words)) + "\n")
    sys.stdout.flush()


def create(client, **config):
    return Producer({"bootstrap.servers": bootstrap, "client.id": client, "log_level": 0, **config})


def send(counter):
    """Outlasts a deletion and its first failures, so that the library starts its sequence again and tries new epochs."""
    producer, failures = create(name, **{"enable.idempotence": True, "topic.metadata.refresh.interval.ms": 500}), []

    def delivered(error, message):
        if error:
            failures.append(error)
            report("failed", message.value().decode(), error.str())
        else:
            report("acknowledged", message.value().decode())

    try:
        while len(failures) < 20:
            count = next(counter)
            try:
                producer.produce("orders", f"{name}:{count}", partition=count % 2, on_delivery=delivered)
            except KafkaException as error:
                if error.args[0].code() not in (KafkaError._UNKNOWN_TOPIC, KafkaError._UNKNOWN_PARTITION):
                    raise
            producer.poll(0)
            time.sleep(0.02)
    except (KafkaException, SystemError) as error:
        report("failed", f"{name}:{count}", error)
        time.sleep(0.2)


def transact(counter):
    client, value = name + "-txn", name + "-txn:0"
    producer = create(client, **{"transactional.id": client})
    try:
        producer.init_transactions(10)
        for count in counter:
            value = f"{client}:{count}"
            producer.begin_transaction()
            for topic, partition in (("ledger", 0), ("orders", 0), ("orders", 1)):
                producer.produce(topic, value, partition=partition)
            producer.flush(5)
            time.sleep(0.05)
            if count % 4 == 0:
                report("aborted", value)
                producer.abort_transaction(5)
            else:
                producer.commit_transaction(5)
                report("committed", value)
    except (KafkaException, SystemError) as error:
        report("unknown", value, error)
        time.sleep(0.2)


def repeat(work):
    counter = itertools.count(1)
    while True:
        work(counter)


threading.Thread(target=repeat, args=(transact,)).start()
repeat(send)
