"""redis-py as a client of Sentinel: see sentinel_ioredis.mjs."""

import sys
import time

from redis import RedisError
from redis.sentinel import Sentinel

master = Sentinel([("127.0.0.1", int(port)) for port in sys.argv[1:]]).master_for("mymaster")
for line in sys.stdin:
    while True:
        try:
            master.set(f"redis-py:{line.strip()}", 1)
            break
        except RedisError:
            time.sleep(0.05)  # leaves the processor to the election
    print(line.strip(), flush=True)
