"""Writes to topics and checks that PyIceberg, Polars and ClickHouse read exactly that. Started by scripts/tables-test."""

import base64
import contextlib
import io
import json
import random
import subprocess
import sys
import time
import urllib.request
from pathlib import Path

import polars

NODE, HOME, MODE = sys.argv[1:]
USER, PASSWORD = "ann", "tables-test"
BASIC = base64.b64encode(f"{USER}:{PASSWORD}".encode()).decode()
STOCK, ORDERS = "stock", "shop.eu.orders"
COMMITS = 12
engines = subprocess.Popen(["node", str(Path(__file__).with_name("engines.cjs"))], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)


def http(path, body=None, media="application/json", method=None):
    data = None if body is None else json.dumps(body).encode()
    headers = {"Authorization": f"Basic {BASIC}", "Content-Type": media}
    with urllib.request.urlopen(urllib.request.Request(NODE + path, data, headers, method=method)) as response:
        return json.load(response)


def engine(**request):
    print(json.dumps(request), file=engines.stdin, flush=True)
    response = json.loads(engines.stdout.readline())
    if "error" in response:
        raise RuntimeError(f"{request}: {response['error']}")
    return response["text"]


def printed_lines(name, topic):
    return engine(lines=[name, topic, NODE, USER]).replace("BASE64_OF_USER_AND_PASSWORD", BASIC).replace("PASSWORD", PASSWORD)


def run_python(name, topic):
    """Runs the console's lines and returns the variable `table` that they define."""
    scope = {}
    with contextlib.redirect_stdout(io.StringIO()):
        exec(printed_lines(name, topic), scope)
    return scope["table"]


def clickhouse(sql):
    return [tuple(json.loads(line)) for line in engine(sql=sql).splitlines()]


def check(step, topic, columns, expected):
    clickhouse("DROP DATABASE IF EXISTS m")
    for statement in printed_lines("clickhouse", topic).split(";")[:-1]:
        clickhouse(statement)
    table = run_python("polars", topic)
    frame = polars.scan_iceberg(table, storage_options=table.config, reader_override="native")
    found = {
        "ClickHouse": clickhouse(f"SELECT {', '.join(columns)} FROM m.`topics.{topic}`"),
        "PyIceberg": [tuple(row[column] for column in columns) for row in run_python("pyiceberg", topic).scan().to_arrow().to_pylist()],
        "Polars": frame.select(columns).collect().rows(),
    }
    for reader, rows in found.items():
        assert sorted(rows, key=repr) == sorted(map(tuple, expected), key=repr), f"{step}: {reader} read other rows of {topic}: {len(rows)}, expected {len(expected)}"
    counts = clickhouse(f"SELECT count() FROM m.`topics.{topic}`")[0][0], frame.select(polars.len()).collect().item()
    assert counts == (len(expected), len(expected)), f"{step}: ClickHouse and Polars count {counts} rows of {topic}, expected {len(expected)}"
    print(f"{step}: all readers have the {len(expected)} rows of {topic}", flush=True)


def check_all(step, written):
    if MODE == "check":
        check(step, STOCK, ["kafka_key", "value"], list(written["stock"].items()))
        check(step, ORDERS, ["id", "city", "amount"], written["orders"])


def commit(topic, form, records):
    http(f"/topics/{topic}", {"records": records}, f"application/vnd.kafka.{form}.v2+json")
    http(f"/iceberg/v1/namespaces/topics/tables/{topic}")


def change_stock(stock, rng, count):
    """Updates and deletes keys that are spread over all earlier files."""
    records = [{"key": f"k{rng.randrange(1500)}", "value": None if rng.random() < 0.2 else f"v{rng.random()}"} for _ in range(count)]
    commit(STOCK, "text", records)
    for record in records:
        stock.pop(record["key"], None)
        if record["value"] is not None:
            stock[record["key"]] = record["value"]


def add_orders(orders, field, kind):
    """Registers a schema that has only this field beside the ID. Older rows must keep the fields that it drops."""
    schema = {"type": "object", "properties": {"id": {"type": "integer"}, field: {"type": kind}}}
    http(f"/subjects/{ORDERS}-value/versions", {"schemaType": "JSON", "schema": json.dumps(schema)})
    for _ in range(COMMITS // 2):
        value = {"id": len(orders), field: "Bern" if kind == "string" else 7}
        commit(ORDERS, "json", [{"value": value}])
        orders.append([value["id"], value.get("city"), value.get("amount")])


def await_merge(topic):
    deadline = time.monotonic() + 120
    while not any(snapshot["operation"] == "replace" for snapshot in http(f"/admin/tables/{topic}")["snapshots"][:COMMITS]):
        assert time.monotonic() < deadline, f"the files of {topic} were not merged"
        time.sleep(0.5)


def main():
    state = Path(HOME, "written.json")
    if state.exists():
        written = json.loads(state.read_text())
        if MODE == "check":
            check("after the upgrade", STOCK, ["kafka_key", "value"], list(written["stock"].items()))
            check("after the upgrade", ORDERS, ["id", "city"], [order[:2] for order in written["orders"]])
    else:
        written = {"stock": {}, "orders": []}
        for topic, configs in (STOCK, {"table.mode": "latest"}), (ORDERS, {"value.schema.subject": f"{ORDERS}-value"}):
            http("/admin/topics", {"topic_name": topic, "partitions_count": 3, "configs": {"table.enable": "true", "table.load.timeout.ms": "60000", **configs}})
        http("/config", {"compatibility": "NONE"}, method="PUT")
    rng = random.Random(len(written["stock"]))
    if MODE == "check" or not written["orders"]:
        add_orders(written["orders"], "city", "string")
    if MODE == "check":
        add_orders(written["orders"], "amount", "integer")
    for _ in range(COMMITS):
        change_stock(written["stock"], rng, 300)
    check_all("after the writes", written)
    await_merge(STOCK)
    if MODE == "check":
        await_merge(ORDERS)
    check_all("after a merge", written)
    for _ in range(3):
        change_stock(written["stock"], rng, 200)
    check_all("after more writes", written)
    state.write_text(json.dumps(written))


try:
    main()
finally:
    engines.stdin.close()
    engines.wait()
