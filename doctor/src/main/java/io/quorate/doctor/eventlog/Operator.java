package io.quorate.doctor.eventlog;

import java.util.List;

/// An operator of a query's plan, with those that feed it.
///
/// @param name such as `SortMergeJoin`
/// @param text the operator with its arguments
/// @param memoryBytes of an exchange: size of its rows in memory; otherwise 0
/// @param shuffleBytes of an exchange: bytes that it has written; otherwise 0
public record Operator(String name, String text, long memoryBytes, long shuffleBytes, List<Operator> children) {}
