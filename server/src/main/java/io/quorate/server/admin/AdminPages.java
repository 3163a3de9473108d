package io.quorate.server.admin;

import static io.netty.handler.codec.http.HttpResponseStatus.BAD_REQUEST;
import static io.netty.handler.codec.http.HttpResponseStatus.INTERNAL_SERVER_ERROR;
import static io.netty.handler.codec.http.HttpResponseStatus.METHOD_NOT_ALLOWED;
import static io.netty.handler.codec.http.HttpResponseStatus.NOT_FOUND;
import static io.netty.handler.codec.http.HttpResponseStatus.OK;
import static io.netty.handler.codec.http.HttpResponseStatus.SERVICE_UNAVAILABLE;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quorate.core.command.Refusal;
import io.quorate.server.admin.AdminServer.FaultsAnswer;
import io.quorate.server.guard.Audit;
import io.quorate.server.guard.Guard;
import io.quorate.server.log.NodeLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/// The answers to the paths of the admin port. They wait for the shard's thread, and so run on virtual threads.
final class AdminPages {
    static final List<String> PATHS =
            List.of("/", ConsolePages.LAB, "/metrics", "/healthz", "/readyz", "/cluster", "/faults");

    /// A shard that does not answer for longer counts as unhealthy.
    private static final long ANSWER_SECONDS_MAX = 2;

    private static final Answer NO_ANSWER =
            Answer.text(SERVICE_UNAVAILABLE, "the shard has not answered for " + ANSWER_SECONDS_MAX + " s");

    private static final String BUG = "internal error: this is a bug, and the node's log says more";

    private final AdminServer.Source source;
    private final Audit audit;
    private final ConsolePages console;

    AdminPages(AdminServer.Source source, Guard guard) {
        this.source = source;
        audit = guard.audit();
        console = new ConsolePages(source, guard);
    }

    Answer answer(AdminRequest request, AdminAccess.Admitted asker) throws InterruptedException {
        try {
            return page(request, asker);
        } catch (CancellationException | RejectedExecutionException _) {
            return Answer.text(SERVICE_UNAVAILABLE, "stopping");
        } catch (RuntimeException bug) {
            NodeLog.bug("admin.failed", bug);
            return request.isOfConsole() ? ConsolePages.internalError(BUG) : Answer.text(INTERNAL_SERVER_ERROR, BUG);
        }
    }

    private Answer page(AdminRequest request, AdminAccess.Admitted asker) throws InterruptedException {
        if (request.isOfConsole()) return console.answer(request, asker);
        var faults = source.faults();
        if (faults.isPresent() && request.path().equals("/faults")) return faults(request, asker, faults.get());
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return Answer.text(METHOD_NOT_ALLOWED, "use GET");
        }
        return switch (request.path()) {
            case "/metrics" -> inTime(source.metrics()).map(AdminPages::metrics).orElse(NO_ANSWER);
            case "/healthz" -> inTime(source.pulse()).isPresent() ? Answer.text(OK, "ok") : NO_ANSWER;
            case "/readyz" -> readiness(asker);
            case "/cluster" -> inTime(source.cluster()).map(AdminPages::cluster).orElse(NO_ANSWER);
            default ->
                Answer.text(
                        NOT_FOUND, "not found: there are the console at /, /metrics, /healthz, /readyz and /cluster");
        };
    }

    private static Answer metrics(MetricSnapshots figures) {
        var bytes = new ByteArrayOutputStream();
        var writer = PrometheusTextFormatWriter.create();
        try {
            writer.write(bytes, figures, EscapingScheme.DEFAULT);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return new Answer(OK, writer.getContentType(), bytes.toByteArray());
    }

    private static Answer cluster(Optional<String> view) {
        return view.map(json -> new Answer(OK, "application/json", (json + "\n").getBytes(StandardCharsets.UTF_8)))
                .orElseGet(() -> Answer.text(NOT_FOUND, "this node does not belong to a cluster"));
    }

    private Answer faults(
            AdminRequest request, AdminAccess.Admitted asker, Function<String, Future<FaultsAnswer>> setter)
            throws InterruptedException {
        if (!request.method().equals("POST")) return Answer.text(METHOD_NOT_ALLOWED, "use POST");
        audit.did(
                request.origin(), Audit.Via.ADMIN, asker.user().orElse(null), request.path(), List.of(request.body()));
        return inTime(setter.apply(new String(request.body(), StandardCharsets.UTF_8)))
                .map(set -> Answer.text(
                        set.refusal().isEmpty() ? OK : BAD_REQUEST,
                        set.refusal().orElse("ok")))
                .orElse(NO_ANSWER);
    }

    /// The reason names other nodes, so a stranger does not get it.
    private Answer readiness(AdminAccess.Admitted asker) {
        return source.whyNotReady()
                .map(why -> Answer.text(SERVICE_UNAVAILABLE, asker.isStranger() ? "not ready" : why))
                .orElseGet(() -> Answer.text(OK, "ready"));
    }

    /// The answer of the shard's thread; empty if it takes too long, or if there is no shard.
    ///
    /// @throws IllegalStateException if the shard has met a bug
    static <T> Optional<T> inTime(Future<T> asked) throws InterruptedException {
        if (asked.isCancelled()) return Optional.empty();
        try {
            return Optional.of(asked.get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS));
        } catch (TimeoutException _) {
            asked.cancel(false);
            return Optional.empty();
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof Refusal) return Optional.empty(); // another shard has not answered
            throw new IllegalStateException("the shard has failed to answer", failure.getCause());
        }
    }
}
