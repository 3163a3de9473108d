package io.quorate.client;

import java.util.List;

/// The next events of a change feed.
///
/// @param cursor the place behind them, to be stored with their results
/// @param complete the reader now has every event up to this stamp, and so all its transactions whole
public record ChangePage(String cursor, Stamp complete, List<ChangeEvent> events) {
    static ChangePage of(Reply reply) {
        List<Reply> parts = reply.list();
        return new ChangePage(
                parts.get(0).text(),
                Stamp.of(parts.get(1)),
                parts.get(2).list().stream().map(ChangeEvent::of).toList());
    }
}
