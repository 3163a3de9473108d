package io.quorate.sim;

import io.quorate.core.command.Reply;
import io.quorate.sim.workload.DefaultClient;
import io.quorate.sim.workload.Exchange;

/// A client that sends one request.
final class Asker implements DefaultClient {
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
}
