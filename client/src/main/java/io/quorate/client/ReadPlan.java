package io.quorate.client;

import java.io.Serializable;
import java.util.List;

/// The splits of a bulk read. Together they have each selected key once.
///
/// A reader sees every write that was acknowledged before the plan was made. It may see later ones, unless the plan is
/// one of a snapshot.
public record ReadPlan(List<Split> splits) implements Serializable {
    public ReadPlan {
        splits = List.copyOf(splits);
    }
}
