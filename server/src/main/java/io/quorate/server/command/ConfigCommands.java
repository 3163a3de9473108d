package io.quorate.server.command;

import static io.quorate.core.command.Command.Flag.ADMIN;
import static io.quorate.core.command.Command.Flag.LOADING;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.STALE;

import io.quorate.core.acl.Accounts;
import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Glob;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Secrets;
import io.quorate.core.command.table.TableCommands;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.core.table.TableCatalog;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.Key;
import io.quorate.server.config.Keys;
import io.quorate.server.config.UserKeys;
import io.quorate.server.config.UserLine;
import io.quorate.server.log.NodeLog;
import io.quorate.server.users.UserFile;
import io.quorate.server.users.Users;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// `CONFIG`: the node's settings, under Quorate's names and under the names that Redis clients ask for.
record ConfigCommands(Host host) {
    private static final String HELP = """
        GET <pattern>
            Return parameters matching the glob-like <pattern> and their values.
        SET <directive> <value>
            Set the configuration <directive> to <value>.
        RESETSTAT
            Reset statistics reported by the INFO command.
        REWRITE
            Rewrite the configuration file with the current configuration.\
        """;

    Command command() {
        return Command.named("config")
                .arity(-2)
                .group("server")
                .since("2.0.0")
                .complexity("Depends on subcommand.")
                .summary("A container for server configuration commands.")
                .subcommand(named("get", -3, "Returns the effective values of configuration parameters.")
                        .complexity("O(N) when N is the number of configuration parameters provided")
                        .syntax("parameter [parameter ...]")
                        .examples("maxmemory")
                        .does(this::get))
                .subcommand(named("set", -4, "Sets configuration parameters in-flight.")
                        .tips("request_policy:all_nodes", "response_policy:all_succeeded")
                        .complexity("O(N) when N is the number of configuration parameters provided")
                        .syntax("parameter value [parameter value ...]")
                        .examples("slowlog-max-len 128")
                        .does(this::set))
                .subcommand(
                        named("resetstat", 2, "Resets the server's statistics.").does(this::resetStatistics))
                .subcommand(named("rewrite", 2, "Writes what CONFIG SET has changed to the configuration file.")
                        .does(this::rewrite))
                .subcommand(HelpText.of("CONFIG", "server", HELP))
                .does(execution -> Reply.error(Errors.unknownSubcommand("config", execution.argument(1))));
    }

    private static Command.Declaration named(String name, int arity, String summary) {
        return Command.named("config|" + name)
                .arity(arity)
                .flags(ADMIN, NOSCRIPT, LOADING, STALE)
                .group("server")
                .since("2.0.0")
                .summary(summary);
    }

    /// The configuration with the cluster's settings as they hold now: a client of another node may have set them.
    private Configuration current() {
        Parameter events = Objects.requireNonNull(Parameter.find(Keys.KEYSPACE_EVENTS.name()));
        Configuration own = events.set(
                StoredSettings.inForce(host), host.clients().exchange().events());
        if (host.membership().isEmpty()) return own;
        return own.with(Keys.REPAIR_AFTER, host.membership().get().repairAfter());
    }

    private Reply get(Execution execution) {
        List<Reply> found = new ArrayList<>();
        List<Glob> patterns = new ArrayList<>();
        for (int i = 2; i < execution.count(); i++) {
            patterns.add(new Glob(
                    Arguments.text(execution, i).toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8)));
        }
        Mode mode = Mode.of(host, execution.caller());
        Configuration current = current();
        for (Parameter parameter : Parameter.all()) {
            byte[] name = parameter.name().getBytes(StandardCharsets.UTF_8);
            if (patterns.stream().noneMatch(pattern -> pattern.matches(name, 0, name.length))) continue;
            found.add(Reply.bulk(name));
            boolean isOfCluster = parameter.name().equals("cluster-enabled") && mode == Mode.CLUSTER;
            found.add(Reply.bulk(isOfCluster ? "yes" : parameter.value(current)));
        }
        return new Reply.Pairs(found);
    }

    /// Sets all given values, or none if one is refused.
    private Reply set(Execution execution) {
        if (execution.count() % 2 != 0) throw new Refusal(Errors.wrongArity("config|set"));
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 2; i < execution.count(); i += 2) {
            String name = Arguments.text(execution, i).toLowerCase(Locale.ROOT);
            if (Parameter.find(name) == null) {
                // Behind a secret, the word may be the rest of a password with spaces.
                boolean isBehindSecret =
                        Keys.all().stream().anyMatch(key -> key.isSecret() && values.containsKey(key.name()));
                throw new Refusal("ERR Unknown option or number of arguments for CONFIG SET - '"
                        + (isBehindSecret ? Secrets.HIDDEN : Errors.quoted(execution.argument(i))) + "'");
            }
            boolean isTwice = values.put(name, Arguments.text(execution, i + 1)) != null;
            if (isTwice) throw failed(name, "duplicate parameter");
        }
        Configuration before = host.configuration();
        Configuration changed = before;
        for (Map.Entry<String, String> each : values.entrySet()) {
            Parameter parameter = Objects.requireNonNull(Parameter.find(each.getKey()));
            try {
                changed = parameter.set(changed, each.getValue()).checkedLive();
            } catch (ConfigurationException wrong) {
                throw failed(each.getKey(), String.valueOf(wrong.getMessage()));
            }
        }
        Configuration result = changed;
        Membership cluster = host.membership().orElse(null);
        if (cluster == null && result.get(Keys.WEIGHT) == 0)
            throw failed(Keys.WEIGHT.name(), "0 needs other nodes that hold the data, and this node stands alone");
        if (cluster != null && values.containsKey(Keys.REPAIR_AFTER.name())) {
            Duration silence = result.get(Keys.REPAIR_AFTER);
            if (values.size() == 1 && execution.isAlone())
                return rearrange(execution, cluster, new Rearrangement.RepairAfter(silence.toMillis()), () -> {});
            if (!silence.equals(cluster.repairAfter()))
                throw failed(Keys.REPAIR_AFTER.name(), "changes the whole cluster, and so must be set alone");
        }
        for (ClusterSetting<?> setting : ClusterSetting.ALL) {
            if (cluster == null || !values.containsKey(setting.key().name())) continue;
            if (values.size() == 1 && execution.isAlone())
                return rearrange(execution, cluster, setting.wishOf(cluster, result), () -> {
                    host.configure(before, result);
                    host.changedKeys().add(setting.key());
                });
            if (!result.get(setting.key()).equals(setting.current().apply(host)))
                throw failed(setting.key().name(), "changes the whole cluster, and so must be set alone");
        }
        Predicate<Key<?>> isNamed = key -> values.containsKey(key.name());
        var memory = new MaxMemory(host);
        if (!memory.wanted(result, isNamed).equals(memory.capacity())) {
            if (execution.isAlone() && MaxMemory.KEYS.stream().filter(isNamed).count() == values.size())
                return setMaxMemory(execution, before, result, isNamed);
            throw failed(
                    Keys.MAXMEMORY.name(),
                    "changes the table default, and so must be set alone or with maxmemory-policy, outside a transaction");
        }
        boolean setsPassword = setsPassword(values);
        if (setsPassword && isOfCluster(result)) return setSharedPassword(execution, before, result, values.keySet());
        Runnable useTls = readTls(result, values.keySet());
        execution.effect(() -> {
            useTls.run();
            host.configure(before, result);
            NodeLog.info(
                    "config.set",
                    "keys",
                    values.keySet(),
                    "client",
                    execution.caller().id());
        });
        boolean setsEvents = values.containsKey(Keys.KEYSPACE_EVENTS.name());
        Reply reply = setsEvents ? setEvents(execution, result.get(Keys.KEYSPACE_EVENTS)) : Reply.OK;
        return setsPassword && !host.users().areInCluster()
                ? new UserChanges(host).change(execution, withPassword(result), _ -> reply)
                : reply;
    }

    private static UnaryOperator<Accounts> withPassword(Configuration changed) {
        byte[] password = UserFile.password(changed);
        return users -> users.with(users.defaultAccount().withOnlyPassword(password));
    }

    private Reply setMaxMemory(
            Execution execution, Configuration before, Configuration after, Predicate<Key<?>> isNamed) {
        var reply = new Reply.Later();
        execution.effect(() -> new MaxMemory(host).set(after, isNamed, outcome -> {
            if (outcome instanceof TableCatalog.Outcome.Done) {
                host.configure(before, after);
                MaxMemory.KEYS.stream().filter(isNamed).forEach(host.changedKeys()::add);
            }
            reply.complete(() -> TableCommands.replyTo(outcome));
        }));
        return reply;
    }

    /// @param done runs if the cluster has made the change
    private static Reply rearrange(Execution execution, Membership cluster, Rearrangement wish, Runnable done) {
        var reply = new Reply.Later();
        execution.effect(() -> cluster.rearrange(wish, outcome -> {
            boolean isDone = outcome instanceof MemberRequests.Outcome.Begun;
            if (isDone) done.run();
            reply.complete(() -> isDone ? Reply.OK : MemberCommands.replyTo(outcome));
        }));
        return reply;
    }

    /// Reads the files of TLS once all values are known: a certificate and its key change together.
    private Runnable readTls(Configuration changed, Set<String> names) {
        try {
            return host.facts().credentials().prepare(changed, names);
        } catch (ConfigurationException wrong) {
            String name = names.stream()
                    .filter(each -> each.startsWith("tls-"))
                    .findFirst()
                    .orElseThrow();
            throw failed(name, "Unable to update TLS configuration: " + wrong.getMessage());
        }
    }

    /// False also for what a tool writes back: the mask of a password, and no file where there is none.
    private boolean setsPassword(Map<String, String> values) {
        String password = values.get(Keys.REQUIREPASS.name());
        if (password != null && !password.equals(Secrets.HIDDEN)) return true;
        String file = values.get(UserKeys.REQUIREPASS_FILE.name());
        String former = host.configuration().get(UserKeys.REQUIREPASS_FILE);
        return file != null && !(file.isEmpty() && former.isEmpty());
    }

    /// True if a password is set in the whole cluster. No password, where there is none, changes nothing.
    private boolean isOfCluster(Configuration changed) {
        Users users = host.users();
        boolean staysOpen = !users.areShared() && users.accounts().isOpen() && UserFile.password(changed).length == 0;
        return users.areInCluster() && !staysOpen;
    }

    /// Changes `default` in the whole cluster, and the node's own key for `CONFIG REWRITE`.
    private Reply setSharedPassword(
            Execution execution, Configuration before, Configuration changed, Set<String> names) {
        if (names.size() > 1) {
            throw failed(Keys.REQUIREPASS.name(), "changes a user of the whole cluster, and so must be set alone");
        }
        return new UserChanges(host).change(execution, withPassword(changed), _ -> {
            host.configure(before, changed);
            return Reply.OK;
        });
    }

    /// In a cluster the reply waits for the other nodes, so that the value outlasts this node. `EXEC` cannot wait.
    private Reply setEvents(Execution execution, String letters) {
        var reply = new Reply.Later();
        execution.effect(() -> host.clients().exchange().setEvents(letters, () -> reply.complete(Reply.OK)));
        return execution.isAlone() && host.wholeCluster().isPresent() ? reply : Reply.OK;
    }

    private Reply rewrite(Execution execution) {
        Configuration configuration = current();
        if (!configuration.hasFile()) throw new Refusal("ERR The server is running without a config file");
        if (!execution.isAlone()) {
            throw new Refusal("ERR CONFIG REWRITE waits for the disk, and so is not allowed inside a transaction");
        }
        if (host.clients().exchange().areEventsSet()) host.changedKeys().add(Keys.KEYSPACE_EVENTS);
        List<Key<?>> keys = List.copyOf(host.changedKeys());
        var reply = new Reply.Later();
        boolean hasOwnUsers = configuration.get(UserKeys.ACLFILE).isEmpty()
                && (host.users().areShared() || !host.users().areInCluster());
        Optional<List<UserLine>> users =
                hasOwnUsers ? Optional.of(UserFile.settings(host.users().accounts(), configuration)) : Optional.empty();
        execution.effect(() -> host.aside(() -> written(configuration, keys, users), answer -> {
            if (answer.equals(Reply.OK)) {
                host.onAll(its -> its.users().rewritten(users, configuration));
                host.noteRewritten(configuration, keys, () -> reply.complete(answer));
            } else reply.complete(answer);
        }));
        return reply;
    }

    /// Writes the settings file; not on the shard's thread.
    private static Reply written(Configuration configuration, List<Key<?>> keys, Optional<List<UserLine>> users) {
        try {
            configuration.rewrite(keys, users);
        } catch (IOException | RuntimeException failure) {
            if (!(failure instanceof IOException || failure instanceof ConfigurationException))
                NodeLog.bug("bug", failure);
            NodeLog.warn("config.rewrite-failed", "why", failure);
            return Reply.error("ERR Rewriting config file: " + failure.getMessage());
        }
        NodeLog.info("config.rewrite", "keys", keys.stream().map(Key::name).toList());
        return Reply.OK;
    }

    private static Refusal failed(String name, String why) {
        return new Refusal("ERR CONFIG SET failed (possibly related to argument '" + name + "') - " + why);
    }

    private Reply resetStatistics(Execution execution) {
        execution.effect(() -> {
            host.denials().log().resetCounts();
            host.onAll(its -> {
                its.commandStats().reset();
                its.clients().traffic().reset();
                its.shard().keyspaceCounts().reset();
            });
        });
        return Reply.OK;
    }
}
