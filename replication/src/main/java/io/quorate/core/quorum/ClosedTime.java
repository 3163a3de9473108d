package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import java.util.Optional;

/// A time up to which all replicas have all writes, and no write can appear later.
///
/// @param time hybrid time; 0 if none is known
/// @param whyStill the reason why the time is an earlier one; empty if it is that of the question
/// @param node the replica that the reason is about; empty if it is about none
public record ClosedTime(long time, Optional<String> whyStill, Optional<NodeId> node) {}
