package io.quorate.core.acl;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.catalog.DataCommands;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The names of commands that a rule about a user's rights may contain.
///
/// Those of [DataCommands] come from their declarations. The other commands are declared by a running node, and
/// rules are read before there is one. So their names stand here, and a test compares them with the
/// declarations. Request prefixes have a list of their own, in `core.shard`.
///
/// Each name has a number, which may differ between releases and is never stored.
final class RuleNames {
    /// The number of a name that is not listed.
    static final int NONE = -1;

    /// The commands that a node declares. Behind each semicolon comes a container with its subcommands.
    private static final String OF_NODE = """
        asking auth backup bgsave changes clocks consistency discard discarded echo eval eval_ro evalsha evalsha_ro
        exec fcall fcall_ro hello info lastsave lateness lock locks lost monitor multi ping psubscribe publish
        punsubscribe quit range readonly readwrite receipt renew reset resolve role save session shutdown siblings
        spublish ssubscribe subscribe sunsubscribe time transactions unlock unsubscribe unwatch wait waitaof watch
        watermark;
        acl: cat deluser dryrun genpass getuser help list load log save setuser users whoami;
        bulk: help pace plan position read;
        client: caching capa getname getredir help id info kill list no-evict no-touch pause reply setinfo setname
            tracking trackinginfo unblock unpause;
        cluster: addslots addslotsrange bumpepoch countkeysinslot delslots delslotsrange failover flushslots forget
            getkeysinslot help info keyslot links meet myid myshardid nodes replicas replicate reset saveconfig
            set-config-epoch setslot shards slots;
        command: count docs getkeys getkeysandflags help info list;
        config: get help resetstat rewrite set;
        counter: add help;
        function: delete dump flush help kill list load restore stats;
        gather: add help list remove;
        latency: doctor graph help histogram history latest reset;
        memory: help stats usage;
        module: help list;
        node: add help layout maintenance remove replace report rewind upgrade;
        pubsub: channels help numpat numsub shardchannels shardnumsub;
        script: debug exists flush help kill load;
        sentinel: ckquorum failover get-master-addr-by-name get-primary-addr-by-name help master masters myid
            primaries primary replicas sentinels slaves;
        slowlog: get help len reset;
        table: alter create describe drop explain help hotkeys list moves partitions split
        """;

    /// The commands of Redis 7.4 that Quorate lacks, in the same form. Rules that were written for Redis name
    /// them.
    private static final String NOT_BUILT = """
        bgrewriteaof debug failover lolwut migrate pfdebug pfselftest psync replconf replicaof restore-asking
        slaveof sync;
        cluster: count-failure-reports slaves;
        memory: doctor malloc-stats purge;
        module: load loadex unload
        """;

    /// An open-addressed table in which a name's index is its number. Each request of a user with rules about
    /// commands looks a name up, and a map takes twice as long for that.
    private static final @Nullable String[] BY_NUMBER = table(names());

    private RuleNames() {}

    private static List<String> names() {
        List<String> names = new ArrayList<>();
        for (Command command : DataCommands.all(CommandLimits.of(1))) {
            names.add(command.name());
            for (Command sub : command.subcommands()) names.add(sub.name());
        }
        for (String part : (OF_NODE + ';' + NOT_BUILT).split(";", -1)) {
            int colon = part.indexOf(':');
            String container = colon < 0 ? "" : part.substring(0, colon).strip();
            if (colon >= 0) names.add(container);
            for (String word : part.substring(colon + 1).strip().split("\\s+", -1)) {
                names.add(colon < 0 ? word : container + '|' + word);
            }
        }
        return names;
    }

    private static @Nullable String[] table(List<String> names) {
        @Nullable String[] table = new String[Integer.highestOneBit(names.size()) * 4];
        for (String name : names) table[indexOf(table, name)] = name;
        return table;
    }

    /// The index of a name, or else the free index at which it belongs.
    private static int indexOf(@Nullable String[] table, String name) {
        int mask = table.length - 1;
        int index = name.hashCode() & mask;
        while (table[index] != null && !name.equals(table[index])) index = (index + 1) & mask;
        return index;
    }

    /// A bound: each name has a number below it.
    static int count() {
        return BY_NUMBER.length;
    }

    /// @param name lower case; `container|sub` for a subcommand
    /// @return [#NONE] if the name is not listed
    static int numberOf(String name) {
        int index = indexOf(BY_NUMBER, name);
        return BY_NUMBER[index] == null ? NONE : index;
    }

    /// True for the name of a command with subcommands. Each has the subcommand `HELP`.
    static boolean isContainer(String name) {
        return numberOf(name + "|help") != NONE;
    }
}
