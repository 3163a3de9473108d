package io.quorate.server.net;

import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/// Has a port on epoll accept many connections in one turn.
///
/// Netty 4.2.18 takes the number of an accepted socket for the size of a short read, and stops after each. A busy node
/// would then need a second for a pool of a hundred connections.
final class AcceptBatches extends DefaultMaxMessagesRecvByteBufAllocator {
    /// Connections in a turn, which take some milliseconds.
    static final int CONNECTIONS_MAX = 64;

    AcceptBatches() {
        super(CONNECTIONS_MAX);
    }

    @Override
    @SuppressWarnings("deprecation") // Netty declares this type, and wants an ExtendedHandle
    public Handle newHandle() {
        return new MaxMessageHandle() {
            @Override
            public int guess() {
                return 0; // a port reads no bytes
            }

            @Override
            public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
                return super.continueReading(UncheckedBooleanSupplier.TRUE_SUPPLIER);
            }
        };
    }
}
