package io.quorate.cli.migration;

import io.quorate.cli.node.Launched;
import io.quorate.server.process.WorkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A node that the tests of a class share. It has no keys when a test begins.
final class EmptyNode implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback {
    private final String valueBytesMax;
    private @Nullable Path data;
    private @Nullable Launched node;

    /// @param valueBytesMax its `proto-max-bulk-len`
    EmptyNode(String valueBytesMax) {
        this.valueBytesMax = valueBytesMax;
    }

    int port() throws IOException {
        return Objects.requireNonNull(node).port();
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        data = Files.createTempDirectory("node");
        node = Launched.start(
                data, List.of(), "--set=durability=buffered", "--set=proto-max-bulk-len=" + valueBytesMax);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        Redises.ask(port(), "FLUSHALL");
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (node != null) node.close();
        if (data != null) WorkFolder.delete(data);
    }
}
