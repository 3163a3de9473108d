package io.quorate.spark;

import io.quorate.core.Walls;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The permitted dependencies between the packages of `spark`.
@Tag("slow")
class RoomsTest {
    @TestFactory
    Stream<DynamicTest> packagesUseWhatTheirSignsName() {
        return Walls.of("spark");
    }
}
