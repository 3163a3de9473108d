package io.quorate.core.shard;

import io.quorate.core.commitlog.Room;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Scheduler;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The requests whose writes wait for room ([Backpressure]), in order of arrival.
final class RoomQueue {
    private final Backpressure backpressure;
    private final Scheduler scheduler;
    /// Connections whose requests wait, each at most once.
    private final ArrayDeque<Connection> line = new ArrayDeque<>();
    /// Bytes that the first request in line needed at its last attempt. It runs again only when there is so
    /// much room. 0 if unknown.
    private int wantedBytes;
    /// The request that was first in line and runs again now; null if there is none.
    private @Nullable Request retried;

    RoomQueue(Backpressure backpressure, Scheduler scheduler) {
        this.backpressure = backpressure;
        this.scheduler = scheduler;
    }

    /// Has a request wait at the end of the line; at the front if it has just been there.
    Verdict await(Request request, int bytes) {
        if (line.isEmpty() || request.equals(retried)) {
            wantedBytes = bytes;
            line.addFirst(request.connection());
        } else {
            line.add(request.connection());
        }
        return new Verdict.Wait(WaitReason.ROOM);
    }

    /// Runs the waiting requests again, in order, until one of them still finds no room.
    void retry() {
        if (wantedBytes > 0 && !line.isEmpty() && backpressure.room(wantedBytes) == Room.COMING) return;
        for (Connection first; (first = line.poll()) != null; ) {
            wantedBytes = 0;
            Request request = first.parked();
            if (request == null) continue;
            Request outer = retried;
            retried = request;
            scheduler.rerun(request, null);
            retried = outer;
            if (request.isParked() && first.waitsFor() == WaitReason.ROOM) return;
            scheduler.goOn(first);
        }
    }

    /// Wakes the requests that will get no room here. Those that wait for another reason notice that when they wake.
    void wakeIf(Predicate<Request> isRefused) {
        for (Connection connection : List.copyOf(line)) {
            Request request = connection.parked();
            if (request == null || !isRefused.test(request)) continue;
            forget(connection);
            scheduler.wake(request, null);
        }
    }

    /// Removes a connection from the line.
    void forget(Connection connection) {
        if (connection.equals(line.peek())) wantedBytes = 0;
        line.remove(connection);
    }
}
