# Run by scripts/schemas-test: python3 schemas.py ADDRESS-OF-A-REGISTRY...
# The registry client of confluent-kafka-python through every node in turn: registers, looks up, changes settings, deletes.
import itertools
import sys

from confluent_kafka.schema_registry import Schema, SchemaRegistryClient
from confluent_kafka.schema_registry.error import SchemaRegistryError

nodes = itertools.cycle([SchemaRegistryClient({"url": url}) for url in sys.argv[1:]])


def code(call):
    try:
        return call()
    except SchemaRegistryError as error:
        return error.error_code


def check(what, found, expected):
    if found != expected:
        sys.exit(f"FAILED  {what}: {found!r} instead of {expected!r}")
    print(f"ok      {what}")


order = Schema('{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}', "AVRO")
wider = Schema(
    '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"},{"name":"note","type":"string","default":""}]}', "AVRO"
)
other = Schema('"string"', "AVRO")

number = next(nodes).register_schema("python-orders", order)
check("another node knows the id", next(nodes).get_schema(number).schema_str, order.schema_str)
check("the same schema has the same id", next(nodes).register_schema("python-orders", order), number)
check("it is found by its text", next(nodes).lookup_schema("python-orders", order).version, 1)
check("an incompatible one is refused", code(lambda: next(nodes).register_schema("python-orders", other)), 40901)
check("and said to be", next(nodes).test_compatibility("python-orders", other), False)
next(nodes).register_schema("python-orders", wider)
check("versions are counted", next(nodes).get_versions("python-orders"), [1, 2])
check("the latest is the last", next(nodes).get_latest_version("python-orders").schema.schema_str, wider.schema_str)
next(nodes).set_compatibility("python-orders", "NONE")
check("settings hold everywhere", next(nodes).get_compatibility("python-orders"), "NONE")
check("a version is deleted", next(nodes).delete_version("python-orders", 2), 2)
check("and not there any more", code(lambda: next(nodes).get_version("python-orders", 2)), 40402)
check("a subject is deleted", next(nodes).delete_subject("python-orders"), [1])
check("and not there any more", code(lambda: next(nodes).get_versions("python-orders")), 40401)
