package io.quorate.cli.workload;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A reply that no fault explains, so that another attempt would only hide it.
public final class UnexplainedException extends IOException {
    private static final long serialVersionUID = 1;

    public UnexplainedException(String what) {
        super(what);
    }

    public UnexplainedException(String[] request, @Nullable Object reply) {
        this(Session.shortly(request) + " is answered by " + reply);
    }
}
