package io.quorate.core.quorum;

/// The outcome of a step that nobody waits for.
class Quiet<T> implements Copy.Outcome<T> {
    @Override
    public void durable(T result) {
        // Nobody waits.
    }

    @Override
    public void refused(String why) {
        // Nobody waits.
    }
}
