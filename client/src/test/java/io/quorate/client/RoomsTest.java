package io.quorate.client;

import io.quorate.core.Walls;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// The permitted dependencies between the packages of `client`.
@NullMarked
class RoomsTest {
    @TestFactory
    Stream<DynamicTest> packagesUseWhatTheirSignsName() {
        return Walls.of("client");
    }
}
