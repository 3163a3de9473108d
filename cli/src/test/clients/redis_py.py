"""redis-py, used as harness.mjs says."""

import logging
import os
import sys
import threading

import redis
from redis.cluster import ClusterNode, RedisCluster

from redis_py_collections import check_collections

logging.disable()  # the client for clusters logs the stack of every retry


def login():
    if "CLIENT_USER" not in os.environ:
        return {}
    return dict(
        username=os.environ["CLIENT_USER"],
        password=os.environ["CLIENT_PASSWORD"],
        ssl=True,
        ssl_ca_certs=os.environ["CLIENT_AUTHORITY"],
        ssl_certfile=os.environ["CLIENT_CERTIFICATE"],
        ssl_keyfile=os.environ["CLIENT_KEY"],
    )


def connect(is_cluster, is_advised, ports):
    options = dict(decode_responses=True, **login())
    if is_advised:
        # Before 4.4.0 it cannot connect to nodes that it asks for its map once it is made, so they are connected here.
        nodes = [ClusterNode("127.0.0.1", port, redis_connection=redis.Redis(port=port, **login())) for port in ports]
        return RedisCluster(startup_nodes=nodes, dynamic_startup_nodes=False, **options)
    if is_cluster:
        return RedisCluster(startup_nodes=[ClusterNode("127.0.0.1", port) for port in ports], **options)
    return redis.Redis(port=ports[0], **options)


def check(client, key, is_cluster):
    # Strings
    assert client.set(key("s"), "v") is True
    assert client.get(key("s")) == "v"
    assert client.get(key("none")) is None
    assert client.set(key("bytes"), b"\0\r\n\x7f") is True
    assert client.get(key("bytes")) == "\0\r\n\x7f"
    assert client.set(key("s"), "w", nx=True) is None
    assert client.set(key("s"), "w", get=True) == "v"
    assert client.append(key("s"), "xyz") == 4
    assert client.getrange(key("s"), 1, -1) == "xyz"
    assert client.incrby(key("n"), 41) == 41
    assert client.incr(key("n")) == 42
    assert client.incrbyfloat(key("f"), 1.5) == 1.5
    assert client.mset({key("a"): 1, key("b"): 2}) is True
    assert client.mget(key("a"), key("none"), key("b")) == ["1", None, "2"]

    # Keys
    assert client.exists(key("a"), key("b"), key("none")) == 2
    assert client.type(key("a")) == "string"
    assert client.rename(key("a"), key("c")) is True
    assert client.copy(key("c"), key("d")) is True
    assert client.delete(key("b"), key("c")) == 2

    # Expiry
    assert client.set(key("e"), "v", ex=100) is True
    assert 0 < client.ttl(key("e")) <= 100
    assert client.persist(key("e")) is True
    assert client.ttl(key("e")) == -1
    assert client.pexpire(key("e"), 1) is True
    while client.get(key("e")) is not None:
        pass

    # Transactions, which its client for clusters has not
    if not is_cluster:
        assert client.pipeline().incr(key("n")).get(key("s")).execute() == [43, "wxyz"]
        watching = client.pipeline()
        watching.watch(key("n"))
        client.incr(key("n"))
        watching.multi()
        watching.incr(key("n"))
        refused(redis.WatchError, "", watching.execute)

    # A pipeline over all nodes
    pipeline = client.pipeline() if is_cluster else client.pipeline(transaction=False)
    for i in range(1000):
        pipeline.set(f"{key('p')}:{{{i % 100}}}", i, get=True)
    assert pipeline.execute() == [None if i < 100 else str(i - 100) for i in range(1000)]

    # Tables
    table = f"redis-py{os.getpid()}"
    whom = {"target_nodes": RedisCluster.RANDOM} if is_cluster else {}
    assert client.execute_command("TABLE", "CREATE", table, "ack=all", **whom) == "OK"
    assert client.set(f"{table}:k", "v") is True
    assert client.get(f"{table}:k") == "v"
    assert client.execute_command("TABLE", "DROP", table, "FORCE", **whom) == "OK"

    # Errors
    refused(redis.ResponseError, "value is not an integer or out of range", lambda: client.incr(key("s")))
    if not is_cluster:  # its client for clusters refuses these itself
        assert client.rename(key("s"), "{elsewhere}" + key("s"))
        refused(redis.ResponseError, "unknown command 'NONSENSE'", lambda: client.execute_command("NONSENSE", "k"))


def refused(kind, message, call):
    try:
        call()
    except kind as error:
        assert str(error).startswith(message), error
    else:
        raise AssertionError("nothing was refused")


def leader(client):
    return lambda slot: client.nodes_manager.get_node_from_slot(int(slot)).port


def follow(client, line):
    number, call, *words = line.split()
    try:
        calls = {"GET": client.get, "SET": client.set, "INCR": client.incr, "LEADER": leader(client)}
        reply = calls[call](*words)
        said = f"{number} is-not" if reply is None else f"{number} is {reply}"
    except Exception as error:  # whatever the client shows to an application
        said = f"{number} failed {type(error).__name__}: {error}".replace("\n", " ")
    print(said + "\n", end="", flush=True)


def main():
    task, mode, _, *rest = sys.argv[1:]
    is_cluster = mode == "cluster"
    is_advised = task == "follow" and rest.pop(0) == "advised"
    client = connect(is_cluster, is_advised, [int(port) for port in rest])
    if task != "follow":
        key = lambda name: f"{{{os.getpid()}}}{name}"
        check(client, key, is_cluster) if task == "check" else check_collections(client, key)
        print("content")
        return
    for line in sys.stdin:
        threading.Thread(target=follow, args=(client, line)).start()


main()
