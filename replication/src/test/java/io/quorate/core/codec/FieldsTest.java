package io.quorate.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FieldsTest {
    private static ByteSource number(long value) {
        ByteSink sink = new ByteSink(16);
        sink.putVarint(value);
        return new ByteSource(sink.toByteArray());
    }

    @Test
    void aSmallNumberIsOneThatFitsAnInt() {
        assertThat(Fields.smallNumber(number(0))).isZero();
        assertThat(Fields.smallNumber(number(Integer.MAX_VALUE))).isEqualTo(Integer.MAX_VALUE);
        assertThatThrownBy(() -> Fields.smallNumber(number(1L << 31))).isInstanceOf(MalformedException.class);
        assertThatThrownBy(() -> Fields.smallNumber(number(-1))).isInstanceOf(MalformedException.class);
    }

    @Test
    void listsAndWhatMayBeThereComeBack() {
        ByteSink sink = new ByteSink(16);
        Fields.put(sink, List.of(5, 6), (value, to) -> to.putByte(value));
        Fields.put(sink, Optional.of(7), (value, to) -> to.putByte(value));
        Fields.put(sink, Optional.<Integer>empty(), (value, to) -> to.putByte(value));
        ByteSource source = new ByteSource(sink.toByteArray());
        assertThat(Fields.list(source, 1, ByteSource::getByte)).containsExactly(5, 6);
        assertThat(Fields.optional(source, ByteSource::getByte)).contains(7);
        assertThat(Fields.optional(source, ByteSource::getByte)).isEmpty();
        assertThat(source.remaining()).isZero();
        assertThatThrownBy(() -> Fields.flag(new ByteSource(new byte[] {2}))).isInstanceOf(MalformedException.class);
        assertThat(Fields.flag(new ByteSource(new byte[] {1}))).isTrue();
    }
}
