package io.quorate.server.net;

import io.netty.channel.EventLoop;
import io.quorate.core.command.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The threads of a node's shards, and the two ways in which shards meet.
///
/// **Mail** is for requests and messages. A shard takes its mail before it takes the input of its clients. So whatever
/// was posted before a reply left is known to every request that the client sends afterwards, on any connection.
///
/// **A halt** is for the few commands that look at the whole node, such as `INFO`: all other threads stand still
/// meanwhile.
@SuppressWarnings("FutureReturnValueIgnored") // tasks report their own failures
public final class ShardThreads {
    /// Longest wait for the other threads. A node whose shard is stuck for longer leaves its work to other nodes.
    private static final long HALT_SECONDS_MAX = 5;

    private final List<EventLoop> loops;
    private final List<Mailbox> mailboxes = new ArrayList<>();
    private final Consumer<Throwable> bugs;
    private final AtomicReference<@Nullable Halt> halt = new AtomicReference<>();
    /// Orders to stand still that their threads have not reached yet.
    private final AtomicInteger unheardCount = new AtomicInteger();

    private volatile boolean hasTimedOut;

    /// @param loops at least one; the shards are dealt to them in turn
    /// @param bugs receives exceptions that mail has thrown, on any of the threads
    public ShardThreads(List<EventLoop> loops, int shardCount, Consumer<Throwable> bugs) {
        this.loops = List.copyOf(loops);
        this.bugs = bugs;
        for (int shard = 0; shard < shardCount; shard++) mailboxes.add(new Mailbox(loopOf(shard)));
    }

    /// The number of shards.
    public int count() {
        return mailboxes.size();
    }

    public EventLoop loopOf(int shard) {
        return loops.get(shard % loops.size());
    }

    /// Runs a task on a thread. It is dropped if the thread has ended, because the node stops.
    public static void hand(EventLoop loop, Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException ended) {
            if (!loop.isShuttingDown()) throw ended;
        }
    }

    /// Wraps a task so that it reports its exception, which an event loop would swallow.
    public static Runnable guarded(Runnable task, Consumer<Throwable> bugs) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException bug) {
                bugs.accept(bug);
            }
        };
    }

    // ---- Mail ----

    /// Runs a task on a shard's thread, behind all that were posted to it before. Any thread may call; never blocks.
    public void post(int shard, Runnable task) {
        mailboxes.get(shard).add(task);
    }

    /// Has a shard take its mail from now on. On its thread.
    public void open(int shard) {
        mailboxes.get(shard).isOpen = true;
        mailboxes.get(shard).remind();
    }

    /// Runs the tasks that wait for a shard. On its thread.
    void takeMail(int shard) {
        mailboxes.get(shard).take();
    }

    private final class Mailbox {
        private final EventLoop loop;
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        private final AtomicInteger count = new AtomicInteger();
        private final Runnable take = this::take;
        private final Runnable remind = this::remind;
        private boolean isOpen;

        Mailbox(EventLoop loop) {
            this.loop = loop;
        }

        void add(Runnable task) {
            tasks.add(task);
            if (count.getAndIncrement() == 0) hand(loop, remind);
        }

        /// Mail waits for the next round of the loop, so that a stream of it does not keep the sockets from being read.
        void remind() {
            if (count.get() > 0 && isOpen && !loop.isShuttingDown()) loop.schedule(take, 1, TimeUnit.NANOSECONDS);
        }

        void take() {
            int taken = count.get();
            if (taken == 0 || !isOpen) return;
            isOpen = false; // a task may call for the mail again
            for (int left = taken; left > 0; left--) run(tasks.remove());
            isOpen = true;
            if (count.addAndGet(-taken) > 0) remind();
        }

        private void run(Runnable task) {
            try {
                task.run();
            } catch (Throwable thrown) { // of any kind: an invariant may be broken, and the loop would swallow it
                bugs.accept(thrown);
            }
        }
    }

    // ---- Halts ----

    /// Does some work while the threads of all other shards stand still, between two of their tasks or in a call of
    /// this method. The work may read all their state.
    ///
    /// @param shard the caller's
    /// @throws Refusal if a thread does not stop in time
    public <T> T halted(int shard, Supplier<T> work) {
        int own = shard % loops.size();
        Halt other = halt.get();
        if (loops.size() == 1 || other != null && other.owner == own) return work.get();
        if (hasTimedOut && unheardCount.get() > 0) throw busy(); // or a client that polls would keep all shards still
        var mine = new Halt(own);
        while ((other = halt.compareAndExchange(null, mine)) != null) other.standStill();
        try {
            for (int thread = 0; thread < loops.size(); thread++) if (thread != own) stop(thread, mine);
            hasTimedOut = !mine.awaitOthers();
            if (hasTimedOut) throw busy();
            return work.get();
        } finally {
            halt.set(null);
            mine.end();
        }
    }

    private static Refusal busy() {
        return new Refusal("TRYAGAIN a shard of this node is busy, or stuck: nothing was done");
    }

    private void stop(int thread, Halt its) {
        unheardCount.incrementAndGet();
        hand(loops.get(thread), () -> {
            unheardCount.decrementAndGet();
            for (int shard = thread; shard < count(); shard += loops.size()) takeMail(shard);
            its.standStill();
        });
    }

    private final class Halt {
        private final int owner;
        private int stillCount;
        private boolean isOver;

        Halt(int owner) {
            this.owner = owner;
        }

        /// A thread that has waited here comes again only after the end.
        synchronized void standStill() {
            if (++stillCount == loops.size() - 1) notifyAll();
            while (!isOver && waits(0)) {
                // Woken for the owner.
            }
        }

        synchronized boolean awaitOthers() {
            long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(HALT_SECONDS_MAX);
            while (stillCount < loops.size() - 1) {
                long millis = TimeUnit.NANOSECONDS.toMillis(untilNanos - System.nanoTime());
                if (millis <= 0 || !waits(millis)) return false;
            }
            return true;
        }

        synchronized void end() {
            isOver = true;
            notifyAll();
        }

        /// @return false if the thread was interrupted
        @SuppressWarnings("WaitNotInLoop") // the callers have the loops
        private boolean waits(long millis) {
            try {
                wait(millis);
                return true;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }
}
