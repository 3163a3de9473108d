package io.quorate.client;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Brings a write to its outcome. The write gets a token of `ONCE` where that can cover it, and is repeated with this
/// token while its outcome is uncertain. Thread-safe.
///
/// Holds: after an uncertain attempt a write is never *not applied*, and never sent without its token. That attempt may
/// still be on its way, whatever a node says about a later one.
final class Sender {
    /// An attempt gets this part of the time-out, so that a silent node leaves time for others.
    private static final int ATTEMPTS_PER_TIMEOUT = 3;

    /// Random bytes in the tokens of a client: enough for no two clients to draw the same.
    private static final int PREFIX_BYTES = 15;

    /// Hexadecimal digits that number the tokens: nine years of a million writes a second.
    private static final int COUNTER_DIGITS = 12;

    /// A token with a mark is unique, so a cluster need not keep it in a second partition. The mark is a number that
    /// grows with each change of a table: it lets a node refuse a retry whose token may have stayed elsewhere.
    private static final Pattern NEW_MARK = Pattern.compile("NEWMARK ~~(\\d{1,18})~ .* the token '(.*)' did nothing");

    /// The token that asks for the present mark.
    private static final String MARK_QUESTION = "~~";

    private static final long NO_MARK = -1;

    private final boolean usesTokens;
    private final Coverage coverage = new Coverage();
    private final String prefix;
    private final AtomicLong tokenCount = new AtomicLong();

    /// The mark that a node has named last. A wrong one costs a refusal, and never a second application.
    private volatile long mark = NO_MARK;

    Sender(ClientSettings settings) {
        usesTokens = settings.once();
        byte[] random = new byte[PREFIX_BYTES];
        new SecureRandom().nextBytes(random);
        prefix = Base64.getUrlEncoder().encodeToString(random);
    }

    /// @param timeout for all attempts together
    Outcome send(Failover failover, Write write, Duration timeout) {
        if (!usesTokens || write.hasToken() || coverage.excludes(write)) return sendOnce(failover, write, timeout);
        return new Attempts(failover, write, Deadline.after(timeout)).run();
    }

    /// A token that sorts behind the client's earlier ones, which a store inserts fastest.
    private Token nextToken(long withMark) {
        String number = HexFormat.of().toHexDigits(tokenCount.incrementAndGet(), COUNTER_DIGITS);
        return new Token(withMark, "~~" + withMark + "~" + prefix + number);
    }

    private record Token(long mark, String text) {}

    /// The mark for a new write. The client asks before its first write, which could not be repeated if its mark were
    /// refused and that refusal lost.
    ///
    /// @throws QuorateException if the node does not answer within `patience`
    private long presentMark(Connection connection, Duration patience) {
        if (mark == NO_MARK) {
            List<Request> question = List.of(Request.of("ONCE", MARK_QUESTION, "PING"));
            Reply reply = connection.await(connection.send(question).get(0), patience);
            // An earlier release has no marks, and takes any token.
            if (reply.error().filter(Outcomes::isTransient).isEmpty()) mark = Math.max(0, markIn(reply, MARK_QUESTION));
        }
        return Math.max(0, mark);
    }

    /// The mark with which a node has refused a token; [#NO_MARK] for any other reply.
    private static long markIn(Reply reply, String token) {
        if (reply.error().isEmpty()) return NO_MARK;
        Matcher refusal = NEW_MARK.matcher(reply.error().get());
        return refusal.find() && refusal.group(2).equals(token) ? Long.parseLong(refusal.group(1)) : NO_MARK;
    }

    private static Outcome sendOnce(Failover failover, Write write, Duration timeout) {
        Connection connection;
        try {
            connection = failover.connection();
            failover.prepare(connection, write.requests(), timeout);
            // Another server would stay in MULTI, and queue the requests of other threads.
            if (write.isFenced() && !connection.knows("fenced", timeout)) return withoutLocks(connection);
        } catch (QuorateException failed) {
            return Write.unsent(failed);
        }
        Outcome outcome = write.await(connection, connection.send(write.requests()), timeout);
        if (Write.blamesNode(outcome)) failover.leave(connection);
        return outcome;
    }

    private static Outcome withoutLocks(Connection connection) {
        return new Outcome.NotApplied(connection.address() + " does not know FENCED", false);
    }

    /// False if commands behind a refused `MULTI` have run alone, which no token covers.
    private static boolean isWhole(List<Reply> replies) {
        return replies.size() == 1 || replies.get(0).error().isEmpty();
    }

    /// The attempts of one write.
    private final class Attempts {
        private final Failover failover;
        private final Write write;
        private final Deadline deadline;

        /// Null before the first attempt. Replaced only while no attempt was uncertain.
        private @Nullable Token token;

        /// The reason why an attempt was uncertain; null while none was.
        private @Nullable String doubt;

        /// The last failure that kept an attempt from being sent or served.
        private @Nullable String obstacle;

        Attempts(Failover failover, Write write, Deadline deadline) {
            this.failover = failover;
            this.write = write;
            this.deadline = deadline;
        }

        Outcome run() {
            for (int attempt = 0; ; attempt++) {
                Outcome outcome = attempt();
                if (outcome != null) return outcome;
                if (!deadline.pause(attempt)) return failure(true);
            }
        }

        /// @return null if another attempt may help
        private @Nullable Outcome attempt() {
            Connection connection;
            try {
                connection = failover.connection();
            } catch (QuorateException failed) {
                obstacle = failed.getMessage();
                return doubt != null && failed.isTransient() ? null : failure(failed.isTransient());
            } catch (IllegalStateException closed) {
                if (doubt == null) throw closed;
                obstacle = closed.getMessage();
                return failure(false);
            }
            try {
                failover.prepare(connection, write.requests(), patience());
                return doubt == null ? first(connection) : repeat(connection);
            } catch (QuorateException unasked) {
                obstacle = unasked.getMessage();
                if (!unasked.isTransient()) return failure(false);
                failover.leave(connection);
                return null;
            }
        }

        private @Nullable Outcome first(Connection connection) {
            if (!connection.knows("once", patience())) return sendOnce(failover, write, deadline.length());
            if (token == null) token = nextToken(presentMark(connection, patience()));
            List<Reply> replies = exchange(connection);
            if (replies != null && renewsToken(replies)) replies = exchange(connection);
            if (replies == null || renewsToken(replies)) return null;
            String error = replies.get(replies.size() - 1).error().orElse("");
            if (coverage.learn(write, error, connection, patience())) {
                return sendOnce(failover, write, deadline.length());
            }
            Outcome outcome = write.outcomeOf(replies);
            if (Write.blamesNode(outcome)) failover.leave(connection);
            return outcome;
        }

        /// Takes a new token if an attempt was refused for its mark, and no earlier attempt was uncertain.
        private boolean renewsToken(List<Reply> replies) {
            long named = learnMark(replies);
            if (named != NO_MARK) token = nextToken(named);
            return named != NO_MARK;
        }

        /// @return the mark that the refusal of an attempt names; [#NO_MARK] for any other outcome
        private long learnMark(List<Reply> replies) {
            Reply last = replies.get(replies.size() - 1);
            long named = markIn(last, token().text());
            if (named == NO_MARK || !isWhole(replies)) return NO_MARK;
            mark = named;
            obstacle = last.error().orElseThrow();
            return named;
        }

        private Token token() {
            return Objects.requireNonNull(token);
        }

        private @Nullable Outcome repeat(Connection connection) {
            if (!connection.knows("once", patience())) {
                throw new QuorateException(connection.address() + " does not know ONCE", true);
            }
            // A token that the table has forgotten would let the write run again. Half of its time is left for the way.
            Duration kept = coverage.tokenTime(write, connection, patience());
            if (deadline.elapsed().compareTo(kept.dividedBy(2)) >= 0) return tooLate(kept);
            List<Reply> replies = exchange(connection);
            if (replies == null) return null;
            long named = learnMark(replies);
            // A node with a lower mark has yet to learn of a change. After a later change no node can judge the retry.
            if (named != NO_MARK) return named < token().mark() ? null : failure(false);
            Reply last = replies.get(replies.size() - 1);
            Outcome outcome = write.outcomeOf(replies);
            if (outcome instanceof Outcome.Applied) {
                if (deadline.elapsed().compareTo(kept) >= 0) return tooLate(kept);
                // A blocking command that found nothing leaves its token unused, and the first attempt may wait on.
                return last.isNil() && write.isBlocking() && !write.isOfLock() ? failure(false) : outcome;
            }
            obstacle = outcome instanceof Outcome.NotApplied refused ? refused.reason() : last.toString();
            boolean hasRunAlone = outcome instanceof Outcome.Uncertain && replies.size() > 1;
            if (hasRunAlone || !Outcomes.isTransient(obstacle)) return failure(false);
            failover.leave(connection);
            return null;
        }

        /// Sends the write with its token.
        ///
        /// @return null if this attempt is uncertain, and may be repeated
        private @Nullable List<Reply> exchange(Connection connection) {
            List<CompletableFuture<Reply>> sent =
                    connection.send(write.once(token().text()).requests());
            Duration patience = write.mayTakeLong() ? deadline.left(deadline.length()) : patience();
            List<Reply> replies;
            try {
                if (!write.mayTakeLong() && !connection.arrives(sent.get(sent.size() - 1), patience)) {
                    failover.abandon(connection); // other threads wait on for their replies
                    doubt = connection.silence(patience);
                    return null;
                }
                replies = sent.stream()
                        .map(reply -> connection.await(reply, patience))
                        .toList();
            } catch (QuorateException unanswered) {
                doubt = String.valueOf(unanswered.getMessage());
                return null;
            }
            String error = replies.get(replies.size() - 1).error().orElse("");
            if (!isWhole(replies) || !Outcomes.isUncertain(error)) return replies;
            doubt = error;
            failover.leave(connection);
            return null;
        }

        private Duration patience() {
            return deadline.left(deadline.length().dividedBy(ATTEMPTS_PER_TIMEOUT));
        }

        private Outcome tooLate(Duration kept) {
            obstacle = "the table keeps its token for only " + kept.toMillis() + " ms";
            return failure(false);
        }

        private Outcome failure(boolean isTransient) {
            if (doubt == null) return new Outcome.NotApplied(String.valueOf(obstacle), isTransient);
            return new Outcome.Uncertain(obstacle == null ? doubt : doubt + "; on a retry: " + obstacle);
        }
    }
}
