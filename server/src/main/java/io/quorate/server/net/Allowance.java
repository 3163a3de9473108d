package io.quorate.server.net;

import io.quorate.server.config.Quota;

/// The connections of one address or one user, and the requests and bytes that these may still use.
/// The shards of a node share it.
///
/// Both rates are token buckets that hold one second's worth. A request may overdraw the bytes, since its size and that
/// of its reply are not known before; the next request waits until the debt is paid.
final class Allowance {
    private static final double NANOS_PER_SECOND = 1e9;

    private int connectionCount;
    private Quota quota;
    private double requests;
    private double bytes;
    private long filledNanos;

    Allowance(Quota quota, long nowNanos) {
        this.quota = quota;
        requests = (double) quota.requests();
        bytes = (double) quota.bytes();
        filledNanos = nowNanos;
    }

    synchronized Quota quota() {
        return quota;
    }

    /// Applies other limits. A rate that changes begins with a full bucket.
    synchronized void limitTo(Quota changed) {
        if (changed.requests() != quota.requests()) requests = (double) changed.requests();
        if (changed.bytes() != quota.bytes()) bytes = (double) changed.bytes();
        quota = changed;
    }

    /// Counts connections that come, or go.
    ///
    /// @return the number of connections now
    synchronized int count(int more) {
        connectionCount += more;
        return connectionCount;
    }

    /// True if one more connection is allowed.
    synchronized boolean hasRoom() {
        return quota.connections() == 0 || connectionCount < quota.connections();
    }

    synchronized void spend(int requestCount, long byteCount) {
        if (quota.requests() > 0) requests -= requestCount;
        if (quota.bytes() > 0) bytes -= (double) byteCount;
    }

    /// Time until the next request may begin; 0 if it may begin now.
    synchronized long waitNanos(long nowNanos) {
        fill(nowNanos);
        double forRequest = quota.requests() == 0 ? 0 : (1 - requests) / quota.requests();
        double forBytes = quota.bytes() == 0 ? 0 : -bytes / quota.bytes();
        return (long) Math.ceil(Math.max(0, Math.max(forRequest, forBytes)) * NANOS_PER_SECOND);
    }

    /// True if a new allowance would be the same.
    synchronized boolean isUnused(long nowNanos) {
        fill(nowNanos);
        return connectionCount == 0 && requests >= (double) quota.requests() && bytes >= (double) quota.bytes();
    }

    private void fill(long nowNanos) {
        if (nowNanos - filledNanos <= 0) return; // another shard has read the clock later
        double seconds = (nowNanos - filledNanos) / NANOS_PER_SECOND;
        filledNanos = nowNanos;
        requests = Math.min((double) quota.requests(), requests + seconds * quota.requests());
        bytes = Math.min((double) quota.bytes(), bytes + seconds * quota.bytes());
    }
}
