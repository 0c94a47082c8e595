#!/usr/bin/env python3
"""A queue worker that needs only Python 3.8 or later. Replace handle(), and start as many as you need:

    python3 worker.py emails http://broker-1:8080 http://broker-2:8080 http://broker-3:8080

With http.login=true, put an API token into MILLRACE_TOKEN.
"""
import http.client
import json
import os
import signal
import sys
import threading
import time
import urllib.error
import urllib.request


def handle(job):
    """Does the work. An exception releases the job for a retry. A job can arrive twice."""
    if "@" not in job["value"]["to"]:
        raise ValueError(f"invalid address: {job['value']['to']}")
    print("sent to", job["value"]["to"], flush=True)


class Queue:
    def __init__(self, name, brokers):
        self.path = f"/api/v1/topics/{name}/queues/{name}/"
        self.brokers = brokers
        self.headers = {"Content-Type": "application/json"}
        if "MILLRACE_TOKEN" in os.environ:
            self.headers["Authorization"] = "Bearer " + os.environ["MILLRACE_TOKEN"]

    def call(self, action, body, give_up):
        """Repeats a request on one broker after the other, which is safe for every action. Returns None once give_up is set."""
        while True:
            brokers = self.brokers
            request = urllib.request.Request(brokers[0] + self.path + action, json.dumps(body).encode(), self.headers)
            try:
                with urllib.request.urlopen(request, timeout=8) as response:
                    return json.load(response)
            except urllib.error.HTTPError as error:
                if error.code < 500 and error.code != 429:
                    problem = json.load(error)
                    if "expired_receipts" in problem:
                        return problem  # The job is delivered again.
                    raise RuntimeError(f"{action} failed: {problem['detail']}") from None
                print(f"{action} failed on {brokers[0]}: {error}", file=sys.stderr)
            except (OSError, http.client.HTTPException) as error:
                print(f"{action} failed on {brokers[0]}: {error}", file=sys.stderr)
            self.brokers = brokers[1:] + brokers[:1]
            if give_up.is_set():
                return None
            time.sleep(0.5)

    def keep_locked(self, receipts, lock_ms, finished):
        while not finished.wait(lock_ms / 3000):
            self.call("extend", {"receipts": receipts}, finished)

    def work(self, stopping):
        while not stopping.is_set():
            received = self.call("receive?wait_ms=2000", {}, stopping)
            for job in received["records"] if received else []:
                receipts, finished = [job["receipt"]], threading.Event()
                threading.Thread(target=self.keep_locked, args=(receipts, received["lock_ms"], finished), daemon=True).start()
                try:
                    handle(job)
                    action, body = "accept", {"receipts": receipts}
                except Exception as error:
                    action, body = "release", {"receipts": receipts, "reason": str(error) or repr(error)}
                finished.set()
                self.call(action, body, stopping)


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit("usage: worker.py QUEUE BROKER_URL...")
    stop = threading.Event()
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: stop.set())  # The current job is finished first.
    Queue(sys.argv[1], sys.argv[2:]).work(stop)
