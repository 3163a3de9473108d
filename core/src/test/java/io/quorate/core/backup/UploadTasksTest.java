package io.quorate.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rpc.Timers;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class UploadTasksTest {
    /// A view whose reads never end.
    private static final class SlowView implements OrderedStore.View {
        @Override
        public OrderedStore.Applied applied() {
            return new OrderedStore.Applied(1, 0, 0, 0, new byte[0]);
        }

        @Override
        public void read(RowKey from, int bytesMax, Consumer<OrderedStore.Fetched<Page>> then) {}

        @Override
        public void close() {}
    }

    private final List<Runnable> due = new ArrayList<>();
    private final List<UploadMessage> said = new ArrayList<>();
    private OrderedStore.View view = new SlowView();

    private final Timers timers = new Timers() {
        @Override
        public long monotonicNanos() {
            return 0;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            due.add(task);
        }
    };

    @Test
    void aTaskFailsWhenItsViewIsReplaced() {
        var tasks =
                new UploadTasks(timers, (_, _) -> view, (_, _, _, _) -> {}, 1_024, (_, message) -> said.add(message));
        var task = new UploadMessage.Task(7, 1, 3, 0);
        tasks.receive(new NodeId(1), new UploadMessage.Send(task, "s3://bucket/path"));
        due.removeLast().run();
        assertThat(said).isEmpty();

        view = new SlowView();
        due.removeLast().run();
        assertThat(said).containsExactly(new UploadMessage.Failed(task, "its replica has changed"));
    }
}
