package io.quorate.server.command;

import io.quorate.core.clients.Redirections;
import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.runtime.WholeCluster;
import io.quorate.core.tracking.Tracker;
import io.quorate.core.tracking.Tracker.Choice;
import io.quorate.server.net.ClientConnection;
import io.quorate.server.net.NearCache;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/// The subcommands of `CLIENT` about values that a client keeps in a cache of its own.
record TrackingCommands(Host host) {
    private static final byte[] EVERYTHING = {};

    Command tracking() {
        return ClientCommands.own(
                        "tracking", -3, "6.0.0", "Controls server-assisted client-side caching for the connection.")
                .complexity("O(1). Some options may introduce additional complexity.")
                .syntax("<ON | OFF> [REDIRECT client-id] [PREFIX prefix [PREFIX prefix ...]] [BCAST] [OPTIN] [OPTOUT]"
                        + " [NOLOOP]")
                .examples("ON OPTIN", "OFF")
                .does(this::track);
    }

    Command caching() {
        return ClientCommands.own(
                        "caching", 3, "6.0.0", "Instructs the server whether to track the keys in the next request.")
                .syntax("<YES | NO>")
                .examples("YES")
                .does(TrackingCommands::cache);
    }

    Command information() {
        return ClientCommands.own(
                        "trackinginfo",
                        2,
                        "6.2.0",
                        "Returns information about server-assisted client-side caching for the" + " connection.")
                .does(TrackingCommands::inform);
    }

    Command redirection() {
        return ClientCommands.own(
                        "getredir",
                        2,
                        "6.0.0",
                        "Returns the client ID to which the connection's tracking notifications are redirected.")
                .does(execution -> {
                    Tracker.Mode mode = cacheOf(execution).tracker().mode();
                    return new Reply.Int(mode == null ? -1 : mode.redirection());
                });
    }

    private static NearCache cacheOf(Execution execution) {
        return ClientConnection.of(execution.caller()).nearCache();
    }

    // ---- CLIENT TRACKING ----

    private Reply track(Execution execution) {
        boolean isOn = execution.says(2, "ON");
        if (!isOn && !execution.says(2, "OFF")) throw new Refusal(Errors.SYNTAX);
        NearCache cache = cacheOf(execution);
        Tracker.Mode mode = mode(execution, cache.tracker());
        if (ClientNodes.otherNodeOf(host, mode.redirection()).isPresent())
            return trackElsewhere(execution, cache, mode);
        execution.effect(() -> {
            if (isOn) cache.begin(mode, null);
            else cache.end();
        });
        return Reply.OK;
    }

    /// Begins once the receiver's node expects the invalidations, and so would notice their loss.
    private Reply trackElsewhere(Execution execution, NearCache cache, Tracker.Mode mode) {
        Redirections redirections = host.wholeCluster()
                .flatMap(WholeCluster::redirections)
                .orElseThrow(
                        () -> new Refusal(
                                "ERR The client ID you want redirect to belongs to another node: open both connections to the same node"));
        return ClientNodes.later(
                execution,
                Reply.OK,
                then -> redirections.open(
                        mode.redirection(),
                        stream -> {
                            cache.begin(mode, stream);
                            then.accept(Reply.OK);
                        },
                        then));
    }

    private Tracker.Mode mode(Execution execution, Tracker tracker) {
        long redirection = 0;
        List<byte[]> prefixes = new ArrayList<>();
        boolean isBroadcast = false;
        boolean isOptIn = false;
        boolean isOptOut = false;
        boolean ignoresOwn = false;
        for (int place = 3; place < execution.count(); place++) {
            boolean hasMore = place + 1 < execution.count();
            if (execution.says(place, "REDIRECT") && hasMore) {
                if (redirection != 0) throw new Refusal("ERR A client can only redirect to a single other client");
                redirection = Arguments.integer(execution, ++place, Errors.NOT_AN_INTEGER);
                refuseIfUnknown(redirection);
            } else if (execution.says(place, "BCAST")) {
                isBroadcast = true;
            } else if (execution.says(place, "OPTIN")) {
                isOptIn = true;
            } else if (execution.says(place, "OPTOUT")) {
                isOptOut = true;
            } else if (execution.says(place, "NOLOOP")) {
                ignoresOwn = true;
            } else if (execution.says(place, "PREFIX") && hasMore) {
                prefixes.add(execution.argument(++place));
            } else {
                throw new Refusal(Errors.SYNTAX);
            }
        }
        boolean isOn = execution.says(2, "ON");
        if (!isOn) return new Tracker.Mode(List.of(), Choice.ALL, false, 0);
        if (!isBroadcast && !prefixes.isEmpty()) {
            throw new Refusal("ERR PREFIX option requires BCAST mode to be enabled");
        }
        Tracker.Mode former = tracker.mode();
        if (former != null && former.isBroadcast() != isBroadcast) {
            throw new Refusal("ERR You can't switch BCAST mode on/off before disabling tracking for this client, and"
                    + " then re-enabling it with a different mode.");
        }
        if (isBroadcast && (isOptIn || isOptOut)) {
            throw new Refusal("ERR OPTIN and OPTOUT are not compatible with BCAST");
        }
        if (isOptIn && isOptOut) throw new Refusal("ERR You can't specify both OPTIN mode and OPTOUT mode");
        Choice choice = isOptIn ? Choice.OPT_IN : isOptOut ? Choice.OPT_OUT : Choice.ALL;
        boolean isSwitched = former != null
                && (isOptIn && former.choice() == Choice.OPT_OUT || isOptOut && former.choice() == Choice.OPT_IN);
        if (isSwitched) {
            throw new Refusal("ERR You can't switch OPTIN/OPTOUT mode before disabling tracking for this client, and"
                    + " then re-enabling it with a different mode.");
        }
        if (isBroadcast) prefixes = together(former == null ? List.of() : former.prefixes(), prefixes);
        return new Tracker.Mode(prefixes, choice, ignoresOwn, redirection);
    }

    private void refuseIfUnknown(long receiver) {
        if (host.clients().node().find(receiver) == null
                && ClientNodes.otherNodeOf(host, receiver).isEmpty()) throw new Refusal(Redirections.NO_RECEIVER);
    }

    /// The prefixes that a client has, and new ones; no two may have keys in common.
    private static List<byte[]> together(List<byte[]> former, List<byte[]> more) {
        for (int i = 0; i < more.size(); i++) {
            byte[] prefix = more.get(i);
            refuseOverlap(prefix, former, "an existing prefix");
            refuseOverlap(prefix, more.subList(i + 1, more.size()), "another provided prefix");
        }
        List<byte[]> all = new ArrayList<>(former);
        all.addAll(more);
        return all.isEmpty() ? List.of(EVERYTHING) : all;
    }

    private static void refuseOverlap(byte[] prefix, List<byte[]> others, String which) {
        for (byte[] other : others) {
            int common = Math.min(prefix.length, other.length);
            if (!Arrays.equals(prefix, 0, common, other, 0, common)) continue;
            throw new Refusal("ERR Prefix '" + Errors.quoted(prefix) + "' overlaps with " + which + " '"
                    + Errors.quoted(other) + "'. Prefixes for a single client must not overlap.");
        }
    }

    // ---- CLIENT CACHING and CLIENT TRACKINGINFO ----

    private static Reply cache(Execution execution) {
        Tracker tracker = cacheOf(execution).tracker();
        Tracker.Mode mode = tracker.mode();
        if (mode == null) {
            throw new Refusal("ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or"
                    + " OPTOUT mode enabled");
        }
        boolean isYes = execution.says(2, "YES");
        if (!isYes && !execution.says(2, "NO")) throw new Refusal(Errors.SYNTAX);
        if (isYes && mode.choice() != Choice.OPT_IN) {
            throw new Refusal("ERR CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode.");
        }
        if (!isYes && mode.choice() != Choice.OPT_OUT) {
            throw new Refusal("ERR CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.");
        }
        execution.effect(tracker::chooseNext);
        return Reply.OK;
    }

    private static Reply inform(Execution execution) {
        NearCache cache = cacheOf(execution);
        Tracker.Mode mode = cache.tracker().mode();
        List<String> flags = new ArrayList<>();
        flags.add(mode == null ? "off" : "on");
        if (mode != null) {
            if (mode.isBroadcast()) flags.add("bcast");
            boolean isChosen = cache.tracker().isNextChosen();
            if (mode.choice() == Choice.OPT_IN) flags.add("optin");
            if (mode.choice() == Choice.OPT_IN && isChosen) flags.add("caching-yes");
            if (mode.choice() == Choice.OPT_OUT) flags.add("optout");
            if (mode.choice() == Choice.OPT_OUT && isChosen) flags.add("caching-no");
            if (mode.ignoresOwn()) flags.add("noloop");
            if (cache.isRedirectionBroken()) flags.add("broken_redirect");
        }
        Function<String, Reply> word = Reply::bulk;
        return new NamedValues()
                .with("flags", new Reply.Members(flags.stream().map(word).toList()))
                .with("redirect", mode == null ? -1 : mode.redirection())
                .with("prefixes", mode == null ? Reply.EMPTY_ARRAY : Reply.bulks(mode.prefixes()))
                .reply();
    }
}
