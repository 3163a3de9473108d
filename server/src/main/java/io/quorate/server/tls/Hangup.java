package io.quorate.server.tls;

import io.quorate.server.log.NodeLog;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/// The signal SIGHUP, which asks a process to read its files again.
///
/// Java's only way to a signal is `sun.misc.Signal` of the module jdk.unsupported. It is looked up by name, because the
/// compiler's warning about it cannot be switched off.
public final class Hangup {
    /// The same number on Linux and macOS.
    private static final int SIGHUP = 1;

    private Hangup() {}

    /// Runs a task, on a thread of its own, for each SIGHUP. The signal then does not end the process.
    public static void onEach(Runnable task) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            MethodHandle run = MethodHandles.publicLookup()
                    .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                    .bindTo(task);
            Object hangup = signal.getConstructor(String.class).newInstance("HUP");
            Object handling =
                    MethodHandleProxies.asInterfaceInstance(handler, MethodHandles.dropArguments(run, 0, signal));
            var handle = signal.getMethod("handle", signal, handler);
            if (handler.getField("SIG_IGN").get(null).equals(handle.invoke(null, hangup, handling))) {
                stopIgnoring();
                handle.invoke(null, hangup, handling);
            }
        } catch (Throwable failure) { // a method handle declares no less
            NodeLog.warn("tls.no-signal", "why", failure, "effect", "only CONFIG SET reads the files again");
        }
    }

    /// Under `nohup` the signal is ignored, and the JVM then sets no handler.
    @SuppressWarnings("restricted") // the launcher allows native access
    private static void stopIgnoring() throws Throwable {
        Linker linker = Linker.nativeLinker();
        linker.downcallHandle(
                        linker.defaultLookup().findOrThrow("signal"),
                        FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT, ValueLayout.ADDRESS))
                .invoke(SIGHUP, MemorySegment.NULL);
    }
}
