package io.quorate.jobs;

import io.quorate.core.Walls;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The permitted dependencies between the packages of `jobs`.
@NullMarked
@Tag("slow")
class RoomsTest {
    @TestFactory
    Stream<DynamicTest> packagesUseWhatTheirSignsName() {
        return Walls.of("jobs");
    }
}
