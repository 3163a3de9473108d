package io.quorate.core.command.zset;

import io.quorate.core.command.Transcript;
import org.junit.jupiter.api.Test;

class SortedSetRangesTest {
    @Test
    void infiniteBoundsIncludeInfiniteScoresUnlessTheyAreOpen() {
        Transcript.play("""
            > ZADD z -inf low 1 one +inf high
            (integer) 3
            > ZCOUNT z -inf +inf
            (integer) 3
            > ZCOUNT z (-inf (+inf
            (integer) 1
            > ZRANGEBYSCORE z (-inf +inf LIMIT 1 5
            1) "high"
            > ZRANGEBYSCORE z -inf -inf LIMIT 0 5
            1) "low"
            > ZRANGEBYSCORE z 2 1 LIMIT 0 5
            (empty array)
            > ZRANGEBYSCORE z -inf +inf LIMIT 4 1
            (empty array)
            """);
    }

    @Test
    void namesAreFoundWhereScoresFollowTheirOrder() {
        Transcript.play("""
            > ZADD fruit 1 apple 2 banana 2 cherry 7 damson 9 elder
            (integer) 5
            > ZRANGE fruit [banana (elder BYLEX
            1) "banana"
            2) "cherry"
            3) "damson"
            > ZRANGEBYLEX fruit (banana [dark
            1) "cherry"
            2) "damson"
            > ZREVRANGEBYLEX fruit + (cherry LIMIT 1 5
            1) "damson"
            > ZLEXCOUNT fruit - (apple
            (integer) 0
            > ZLEXCOUNT fruit [f +
            (integer) 0
            > ZRANGESTORE other fruit - [b BYLEX
            (integer) 1
            > ZREMRANGEBYLEX fruit [b [d
            (integer) 2
            > ZRANGE fruit 0 -1
            1) "apple"
            2) "damson"
            3) "elder"
            """);
    }
}
