package io.quorate.core.shard.order;

import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A part of a pipeline that has one result: a command, or a whole `MULTI`.
///
/// @param requests for a `MULTI`, also that command and its `EXEC`
/// @param target where it would run alone; null if it has no key
record Member(
        List<Request> requests, Step.Kind kind, @Nullable Target target) {
    boolean isMulti() {
        return requests.size() > 1;
    }

    /// The requests whose commands run.
    List<Request> commands() {
        return isMulti() ? requests.subList(1, requests.size() - 1) : requests;
    }
}
