package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each wall can fail: with another sign, today's classes break it.
@Tag("slow")
class WallsTest {
    private static final SortedMap<String, SortedMap<String, String>> USES = Walls.uses("core");

    @Test
    void aUsedPackageThatTheSignDoesNotNameIsAViolation() {
        USES.forEach((room, used) -> used.forEach((target, example) -> {
            var named = new TreeSet<String>();
            used.keySet().stream().filter(other -> !other.equals(target)).forEach(other -> named.add(simple(other)));
            assertThat(Walls.violations("core", named, used))
                    .as(room)
                    .containsExactly("uses " + target + ", which its sign does not name: " + example);
        }));
    }

    @Test
    void aNamedPackageThatIsNotUsedIsAViolation() {
        var used = new TreeMap<>(Map.of("io.quorate.core.wire", "A uses B"));
        assertThat(Walls.violations("core", Set.of("wire", "log"), used))
                .isEqualTo(List.of("its sign names `log`, which it does not use"));
    }

    @Test
    void anotherModuleIsNamedAsAWholeOrByPackage() {
        var used = new TreeMap<>(Map.of("io.quorate.core.rule", "A uses B"));
        assertThat(Walls.violations("sim", Set.of("core"), used)).isEmpty();
        assertThat(Walls.violations("sim", Set.of("core.rule"), used)).isEmpty();
        assertThat(Walls.violations("sim", Set.of("core.log"), used)).hasSize(2);
    }

    @Test
    void packagesInACircleAreFound() {
        SortedMap<String, String> toA = new TreeMap<>(Map.of("a", ""));
        SortedMap<String, String> toB = new TreeMap<>(Map.of("b", ""));
        assertThat(Walls.circle(new TreeMap<>(Map.of("a", toB, "b", toA, "c", toB))))
                .containsExactly("a", "b", "c");
        assertThat(Walls.circle(new TreeMap<>(Map.of("a", toB, "b", new TreeMap<>()))))
                .isEmpty();
    }

    private static String simple(String room) {
        return room.substring("io.quorate.core.".length());
    }
}
