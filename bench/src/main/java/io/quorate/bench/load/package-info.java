/// A load generator for servers that speak the Redis protocol: closed loop, one thread, one core.
///
/// Begin at [LoadGenerator], which sends the [Request]s of a [LoadPlan] and returns a [LoadResult]. Each connection has
/// one request, or one pipeline of them, in flight, and sends the next when all are answered. So the rate follows the
/// server, and a slow server gets fewer requests (coordinated omission): the percentiles show the waiting time of such
/// clients, not that of an open stream of users.
///
/// [Turns] compares two loads on one server. [Batches] times a given number of requests. [Access] gives a load TLS or a
/// user.
///
/// [RespConnection], [ReplySkipper] and [RequestTemplate] are independent of load generation, and suit any client that
/// must keep many requests in flight.
///
/// May use nothing but the JDK and HdrHistogram. Used by `figures`, `single` and `cluster`.
///
/// Sockets are those of `java.nio`, because Netty's epoll transport was no cheaper: GET on 64 connections took 6.3 us
/// of CPU per operation with either, and 0.53 against 0.58 us with a pipeline of 16, almost all of it in the kernel
/// (redis-benchmark: 10 to 11 us, and 0.9 us).
@NullMarked
package io.quorate.bench.load;

import org.jspecify.annotations.NullMarked;
