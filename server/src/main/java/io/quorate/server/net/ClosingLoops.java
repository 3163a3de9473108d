package io.quorate.server.net;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.quorate.server.log.NodeLog;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/// A group with one event loop, which logs the exceptions of its tasks as bugs, and closes all its sockets when it
/// ends.
///
/// Netty 4.2.18 leaves sockets open if the shutdown begins in the middle of a turn: by chance if another thread begins
/// it, and always if a task of the loop does. Other nodes would then wait for answers on these connections.
final class ClosingLoops extends MultiThreadIoEventLoopGroup {
    ClosingLoops(ThreadFactory threads, IoHandlerFactory handlers) {
        super(1, threads, handlers);
    }

    @Override
    protected IoEventLoop newChild(Executor executor, IoHandlerFactory handlers, Object... unused) {
        return new ClosingLoop(this, executor, handlers);
    }

    private static final class ClosingLoop extends SingleThreadIoEventLoop implements ReadingLoop {
        private volatile Runnable afterReading = () -> {};

        ClosingLoop(IoEventLoopGroup parent, Executor executor, IoHandlerFactory handlers) {
            super(parent, executor, handlers);
        }

        @Override
        public void afterReading(Runnable action) {
            Runnable before = afterReading;
            afterReading = () -> {
                before.run();
                action.run();
            };
        }

        @Override
        public void execute(Runnable task) {
            super.execute(NodeLog.loggingBugs(task));
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return super.schedule(NodeLog.loggingBugs(task), delay, unit);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long first, long period, TimeUnit unit) {
            return super.scheduleAtFixedRate(NodeLog.loggingBugs(task), first, period, unit);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
            return super.scheduleWithFixedDelay(NodeLog.loggingBugs(task), first, delay, unit);
        }

        @Override
        protected int runIo() {
            int count = super.runIo();
            afterReading.run();
            return count;
        }

        @Override
        protected void run() {
            super.run();
            if (isShuttingDown()) ioHandler().prepareToDestroy();
        }
    }
}
