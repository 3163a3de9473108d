package io.quorate.core.store;

import java.util.function.BooleanSupplier;

/// [HandStore], which the tests of the shard use, behaves like a real store.
class HandStoreContractTest extends OrderedStoreContract {
    private HandStore store = new HandStore();

    @Override
    protected OrderedStore store() {
        return store;
    }

    @Override
    protected void runUntil(BooleanSupplier holds) {
        while (!holds.getAsBoolean() && store.step()) {}
    }

    @Override
    protected void crash() {
        store = store.afterCrash();
    }
}
