package io.quorate.server.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.core.acl.RulesFuzz;
import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued;
import io.quorate.server.tls.PemFuzz;
import io.quorate.server.users.UserFileFuzz;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/// The fuzz targets for rules, users and PEM, with valid input in which some bytes are changed.
class SecurityFuzzTest {
    private static final int INPUTS = Integer.getInteger("sequences", 500);

    @Test
    void rules() {
        feed(RulesFuzz::fuzzerTestOneInput, seed -> seed % 2 + String.join("\n", new RandomRules(seed).next()));
    }

    @Test
    void filesOfUsers() {
        feed(
                UserFileFuzz::fuzzerTestOneInput,
                seed -> "user ada " + String.join(" ", new RandomRules(seed).next()) + "\n");
    }

    @Test
    void filesOfCertificatesAndKeys() {
        Issued own = Authority.create("test").own();
        String key = new String(own.key().getEncoded(), ISO_8859_1);
        feed(
                PemFuzz::fuzzerTestOneInput,
                seed -> seed % 8 < 5 ? seed % 8 + key : "7" + own.keyPem() + own.certificatePem());
    }

    private static void feed(Consumer<byte[]> target, LongFunction<String> valid) {
        for (long seed = 0; seed < INPUTS; seed++) {
            byte[] input = valid.apply(seed).getBytes(ISO_8859_1);
            var random = new SplittableRandom(seed);
            for (int left = random.nextInt(3); left > 0; left--)
                input[random.nextInt(input.length)] = (byte) random.nextInt(256);
            assertThatCode(() -> target.accept(input))
                    .as(HexFormat.of().formatHex(input))
                    .doesNotThrowAnyException();
        }
    }
}
