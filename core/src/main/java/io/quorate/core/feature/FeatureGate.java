package io.quorate.core.feature;

/// Lets requests use a feature only when all nodes of the cluster know it.
public interface FeatureGate {
    /// Refuses the running request with [Feature#refusal()], unless it may use the feature. A single node has all.
    default void require(Feature feature) {}
}
