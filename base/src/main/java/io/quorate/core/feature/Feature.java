package io.quorate.core.feature;

import io.quorate.core.identity.FeatureLevel;

/// Features that an upgraded cluster may lack. Clients recognize the refusals by their texts.
public enum Feature {
    DATABASES(FeatureLevel.DATABASES, "the cluster has only database 0 until all its nodes run this version"),
    STREAMS(FeatureLevel.STREAMS, "the cluster has no streams until all its nodes run this version"),
    FIELD_TIMES(
            FeatureLevel.FIELD_TIMES, "fields of hashes cannot expire until all nodes of the cluster run this version"),
    WATERMARKS(FeatureLevel.WATERMARKS, "the cluster has no watermarks until all its nodes run this version"),
    ARRIVALS(FeatureLevel.ARRIVALS, "the cluster keeps no times of arrival until all its nodes run this version"),
    KEPT_ROWS(FeatureLevel.KEPT_ROWS, "the cluster has no locks and no ONCE until all its nodes run this version"),
    SESSIONS(FeatureLevel.SESSIONS, "the cluster has no causal reads until all its nodes run this version");

    private final int level;
    private final String refusal;

    Feature(int level, String why) {
        this.level = level;
        refusal = "TRYAGAIN " + why;
    }

    public int level() {
        return level;
    }

    /// The error of a request that needs the feature before the cluster has it.
    public String refusal() {
        return refusal;
    }

    /// True if the first request raises the level. The other features need only that all nodes know them: their first
    /// row raises the level, and sessions have no rows.
    public boolean isRaisedByRequest() {
        return this == DATABASES || this == WATERMARKS || this == ARRIVALS;
    }
}
