package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Attachments;
import io.quorate.core.shard.request.Prefix;
import io.quorate.core.shard.request.Request;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// A prefix that the shard knows only as one of its commands.
class PrefixTest {
    /// `DRYRUN command`: answers as the command would, and writes nothing.
    static final Command DRY_RUN = Prefix.named("dryrun", 1).does(new DryRun());

    private record DryRun() implements Prefix {
        @Override
        public Attachments parse(byte[][] words) {
            return Attachments.NONE;
        }

        @Override
        public Reply run(Request request, Execution execution, Supplier<Reply> command) {
            Reply reply = command.get();
            execution.takeBack();
            return reply;
        }
    }

    private final Node node = Node.serving(Node.CONFIG, DRY_RUN);

    @Test
    void aPrefixEnclosesItsCommandAndThePrefixesThatAreListedLater() {
        Node.Session client =
                node.connect().say("DRYRUN INCR a").say("ONCE t DRYRUN INCR a").say("ONCE t INCRBY a 5");
        node.rest();
        assertThat(client.heard()).containsExactly("1", "1", "5");
    }

    @Test
    void aPrefixTravelsToTheLeader() {
        var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
        ClusterNode.Session client =
                cluster.node(2).connectPlain().say("DRYRUN INCR a").say("INCRBY a 5");
        cluster.rest();
        assertThat(client.heard()).containsExactly("1", "5");
    }

    @Test
    void aPrefixIsRefusedWhereItHasNoMeaning() {
        Node.Session client = node.connect();
        assertThat(client.say("DRYRUN").lastHeard()).contains("wrong number of arguments for 'dryrun'");
        assertThat(client.say("DRYRUN DRYRUN GET a").lastHeard()).contains("DRYRUN is given twice");
        assertThat(client.say("DRYRUN DBSIZE").lastHeard()).contains("names no key, so DRYRUN has no meaning");
        assertThat(client.say("MULTI").say("DRYRUN INCR a").lastHeard()).contains("DRYRUN inside MULTI is not allowed");
    }

    @Test
    void aLeaderlessTableRefusesAPrefixThatItWouldIgnore() {
        var cluster =
                new ShardCluster(Rules.ALL, _ -> new MixedTables()).lead(1, 1).seat();
        ClusterNode.Session client =
                cluster.node(2).connectPlain().say("DRYRUN SET lww:a 1").say("GET lww:a");
        cluster.rest();
        assertThat(client.heard().getFirst()).contains("this prefix needs one");
        assertThat(client.heard().getLast()).isEqualTo("nil");
    }
}
