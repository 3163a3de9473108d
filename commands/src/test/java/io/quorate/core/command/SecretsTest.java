package io.quorate.core.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In the tables `_` is a space within an argument, and `?` a hidden argument.
class SecretsTest {
    private static byte[][] request(String words) {
        return Arrays.stream(words.split(" ", -1))
                .map(word -> word.replace('_', ' ').getBytes(UTF_8))
                .toArray(byte[][]::new);
    }

    private static String printed(byte[][] request) {
        return Arrays.stream(request)
                .map(word -> new String(word, UTF_8).replace(' ', '_').replace(Secrets.HIDDEN, "?"))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        auth u p                                    | auth ? ?
        HELLO 3 AUTH u p SETNAME auth               | HELLO 3 AUTH ? ? SETNAME auth
        HELLO AUTH u p                              | HELLO AUTH ? ?
        HELLO 3 AUTH p                              | HELLO 3 AUTH ?
        HELLO 3 u p                                 | HELLO 3 ? ?
        CONFIG SET requirepass p timeout 5          | CONFIG SET requirepass ? timeout 5
        CONFIG SET requirepas p                     | CONFIG SET requirepas ?
        CONFIG SET requirepass p in parts           | CONFIG SET requirepass ? ? ?
        CONFIG GET a b                              | CONFIG GET a b
        ACL SETUSER u on >p <p #00 !00 p ~a>b +get  | ACL SETUSER u on ? ? ? ? ? ~a>b +get
        ACL SETUSER >p (+get_>p) (+get_~a)          | ACL SETUSER ? ? (+get_~a)
        ACL DELUSER a b                             | ACL DELUSER a b
        ACL DRYRUN u AT eventual AUTH p             | ACL DRYRUN u AT eventual AUTH ?
        ACL DRYRUN u GET k                          | ACL DRYRUN u GET k
        COMMAND GETKEYS MIGRATE h 1 k 0 1 AUTH2 u p | COMMAND GETKEYS MIGRATE h 1 k 0 1 AUTH2 ? ?
        SET auth v                                  | SET auth v
        """)
    void passwordsAreHiddenAndTheRestStays(String request, String shown) {
        assertThat(printed(Secrets.hidden(request(request), "timeout"::equals))).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        AUHT u p                   | AUHT ? ?
        aut p                      | aut ?
        AUTH_p                     | AUTH_?
        ACL_SETUSER_u_>p           | ACL_?
        MIGRATE h 1 k 0 1 AUTH p   | MIGRATE h 1 k 0 1 AUTH ?
        CONFG SET requirepass p    | CONFG SET requirepass ?
        nosuch a b                 | nosuch a b
        """)
    void soTheyAreInUnknownCommands(String request, String shown) {
        assertThat(printed(Secrets.hiddenInUnknown(request(request)))).isEqualTo(shown);
    }
}
