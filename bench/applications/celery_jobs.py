"""Celery: tasks with results, and a worker in processes of its own.

Application.java describes the arguments, the input and the output.
"""

import collections
import itertools
import subprocess
import sys
import time

from celery import Celery

URL = f"redis://127.0.0.1:{int(sys.argv[2])}"
app = Celery("jobs", broker=URL, backend=URL)
numbers = itertools.count()


@app.task(name="echo")
def echo(number):
    return number


def send():
    number = next(numbers)
    return number, echo.delay(number)


def run_tasks(deadline):
    """Keeps one task for each caller under way, and returns the number of results."""
    pending = collections.deque(send() for _ in range(int(sys.argv[3])))
    done = 0
    while pending:
        number, result = pending.popleft()
        if result.get() != number:
            sys.exit(f"task {number} has a wrong result")
        done += 1
        if time.monotonic() < deadline:
            pending.append(send())
    return done


def run_windows():
    worker = subprocess.Popen([sys.executable, __file__, "worker", sys.argv[2]], stdin=subprocess.DEVNULL)
    try:
        for millis in sys.stdin:
            began = time.monotonic()
            done = run_tasks(began + int(millis) / 1000)
            print(f"done {done} {time.monotonic() - began}", flush=True)
    finally:
        worker.terminate()


if sys.argv[1] == "worker":
    app.worker_main(["--quiet", "worker"])
else:
    run_windows()
