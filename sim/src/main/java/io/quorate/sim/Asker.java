package io.quorate.sim;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.shard.request.Client;
import io.quorate.sim.workload.Exchange;

/// A client that sends one request.
final class Asker implements Client {
    private final Exchange exchange;
    private boolean isAnswered;

    Asker(Exchange exchange) {
        this.exchange = exchange;
    }

    boolean isAnswered() {
        return isAnswered;
    }

    @Override
    public void reply(Reply reply) {
        isAnswered = true;
        exchange.answer(reply);
    }

    @Override
    public User user() {
        return User.DEFAULT;
    }
}
