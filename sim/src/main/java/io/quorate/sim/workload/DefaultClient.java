package io.quorate.sim.workload;

import io.quorate.core.identity.User;
import io.quorate.core.shard.request.Client;

/// A client of the default user.
public interface DefaultClient extends Client {
    @Override
    default User user() {
        return User.DEFAULT;
    }
}
