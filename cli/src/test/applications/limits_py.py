"""limits: two servers share a limit."""

from concurrent.futures import ThreadPoolExecutor

from limits import RateLimitItemPerHour
from limits.storage import storage_from_string
from limits.strategies import FixedWindowRateLimiter, MovingWindowRateLimiter

import work

ALLOWED = 10

strategies = (FixedWindowRateLimiter, MovingWindowRateLimiter)
stores = [storage_from_string(work.URL) for _ in range(2)]
servers = [[strategy(store) for strategy in strategies] for store in stores]
item = RateLimitItemPerHour(ALLOWED)
lost = 0


def hit(number, i):
    try:
        return servers[i % 2][number % 2].hit(item, f"user-{number}")
    except Exception as error:
        work.complain(error)  # it may have been counted
        return False


with ThreadPoolExecutor(4) as requests:
    number = 0
    while not work.over.is_set():
        passed = sum(requests.map(lambda i: hit(number, i), range(ALLOWED + 5)))
        if passed > ALLOWED:
            work.fail(f"{passed} of {ALLOWED} requests were allowed")
        lost += ALLOWED - passed
        work.did(passed)
        work.rest(ALLOWED / 2)
        number += 1
work.end(lost=lost)
