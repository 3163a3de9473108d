package io.quorate.server.users;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.control.metadata.UserList;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Sources;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserFileTest {
    /// As `ACL SAVE` of Redis 7.4 writes it. The password is `password`.
    private static final String OF_REDIS = """
        user anna on sanitize-payload #5e884898da28047151d0e56f8dc6292773603d0d6aabbdd62a11ef721d1542d8 ~k\u00e4se:* \
        %R~all:* resetchannels &news -@all +@read -keys +config|get (%W~log:* resetchannels -@all +set)
        user default on nopass sanitize-payload ~* &* +@all
        """;

    @TempDir
    private Path folder;

    private static Accounts parse(String text) {
        return Accounts.of(UserFile.parse("users.acl", text.getBytes(UTF_8)));
    }

    private Configuration settings(String text) throws IOException {
        return Sources.file(Configuration.defaults(), Files.writeString(folder.resolve("node.conf"), text));
    }

    private static Accounts begun(Configuration configuration) {
        var users = new Users(configuration.checked());
        users.begin(false);
        return users.accounts();
    }

    private static boolean logsIn(Accounts accounts, String user, String password) {
        return accounts.authenticate(user, password.getBytes(UTF_8)).isPresent();
    }

    @Test
    void aFileOfRedisIsReadAndWrittenAsItIsForItsOwnerOnly() throws IOException {
        Accounts accounts = parse(OF_REDIS);
        assertThat(logsIn(accounts, "anna", "password")).isTrue();
        Path file = Files.writeString(folder.resolve("users.acl"), "old");
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);
        UserFile.write(link, accounts);
        assertThat(Files.readString(file)).isEqualTo(OF_REDIS);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).containsExactlyInAnyOrder(file, link);
        }
    }

    @Test
    void otherEncodingsLineEndsAndCommentsChangeNothing() {
        String spelled =
                "\uFEFF# Our users\r\n\r\n  " + OF_REDIS.replace("\n", " \r\n").replace(" on ", "\ton  ");
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            assertThat(Accounts.of(UserFile.parse("f", spelled.getBytes(Charset.forName(charset)))))
                    .isEqualTo(parse(OF_REDIS));
        }
    }

    @Test
    void anErrorNamesFileAndLineButNoPassword() {
        assertThatThrownBy(() -> parse("user a on\n\nuser b on >two words"))
                .hasMessage("aclfile: users.acl, line 3, rule 3 (Syntax error)");
        assertThatThrownBy(() -> parse("user a #secret")).hasMessageNotContaining("secret");
        assertThatThrownBy(() -> parse("user a on\nsecret"))
                .hasMessage("aclfile: users.acl, line 2 (must begin with the word user and a name)");
        assertThatThrownBy(() -> parse("user a on\nuser a off"))
                .hasMessage("aclfile: users.acl, line 2 (user a is declared twice)");
        assertThatThrownBy(() -> begun(settings("port = 1\nuser a on >\"secret")))
                .hasMessageEndingWith("node.conf, line 2 (has quotes that do not close at the end of a word)");
        assertThatThrownBy(() -> begun(settings("user = a on >secret")))
                .hasMessageEndingWith("line 1 sets no key: write user NAME RULE..., as in redis.conf");
    }

    @Test
    void tooManyUsersAreRefused() {
        String many = IntStream.range(0, UserList.COUNT_MAX)
                .mapToObj(number -> "user u" + number + "\n")
                .collect(Collectors.joining());
        assertThatThrownBy(() -> parse(many)).hasMessageEndingWith("4097 users (must be at most 4096)");
    }

    @Test
    void linesAmongTheSettingsMayHaveQuotesAndGiveWayToTheCommandLine() throws IOException {
        Configuration configuration = settings("""
            timeout = 5
            user anna on >"two words" ">a\\x21" >#x//y (~a:* +get)
            user bo on >old
            user default off
            """);
        Accounts accounts = begun(Sources.set(configuration, "user=bo on >new"));
        for (String password : List.of("two words", "a!", "#x//y")) {
            assertThat(logsIn(accounts, "anna", password)).as(password).isTrue();
        }
        assertThat(logsIn(accounts, "bo", "new")).isTrue();
        assertThat(logsIn(accounts, "bo", "old")).isFalse();
        assertThatThrownBy(() -> begun(Sources.set(configuration, "aclfile=users.acl")))
                .hasMessageEndingWith("line 2 (declares a user, but aclfile is set: move the line into that file)");
    }

    @Test
    void requirepassIsThePasswordOfADefaultUserThatHasNone() throws IOException {
        for (String line : List.of("user anna on", "user default on nopass +get", "user default on")) {
            Accounts accounts = begun(settings("requirepass = right\n" + line));
            assertThat(logsIn(accounts, "default", "right")).as(line).isTrue();
            assertThat(logsIn(accounts, "default", "wrong")).as(line).isFalse();
        }
        assertThat(logsIn(begun(settings("requirepass = a\nuser default on >b")), "default", "a"))
                .isFalse();
    }

    @Test
    void protectedModeRefusesAnOpenDefaultUserOnOtherAddresses() throws IOException {
        String everywhere = "host = \"0.0.0.0\"\nuser anna on >a\n";
        assertThatThrownBy(() -> begun(settings(everywhere))).hasMessageContaining("'user default off'");
        assertThatThrownBy(() -> UserFile.loading(settings(everywhere)).apply(Accounts.OPEN))
                .hasMessageContaining("'user default off'");
        String open = everywhere + "user default on nopass +@all\n";
        assertThatThrownBy(() -> begun(settings(open))).hasMessageContaining("must be loopback");
        assertThat(begun(settings(open + "protected-mode = no")).isOpen()).isTrue();
        var users = new Users(settings(everywhere + "user default off").checked());
        users.begin(false);
        assertThat(users.keepsOthersOut()).isFalse();
        users.change(all -> all.with(Account.DEFAULT), Optional.empty(), _ -> {});
        assertThat(users.keepsOthersOut()).isTrue();
    }

    @Test
    void aNodeThatJoinsWithASecretNeedsNoPasswordOfItsOwnAndLetsNobodyInMeanwhile() throws IOException {
        for (String reach : List.of("host = \"0.0.0.0\"", "host = \"0.0.0.0\"\nprotected-mode = no", "")) {
            assertThat(knownAtFirst("join = a\ncluster-secret = s\n" + reach))
                    .as(reach)
                    .isEmpty();
        }
        assertThat(knownAtFirst("join = a")).isPresent();
        assertThat(knownAtFirst("cluster-secret = s")).isPresent();
        assertThat(knownAtFirst("join = a\ncluster-secret = s\nrequirepass = p"))
                .isPresent();
        assertThat(knownAtFirst("join = a\ncluster-secret = s\nuser default off"))
                .isPresent();
    }

    private Optional<Accounts> knownAtFirst(String text) throws IOException {
        var users = new Users(settings(text).checked());
        users.begin(false);
        return users.known();
    }

    @Test
    void aDefaultUserThatIsWrittenWithoutPasswordsDoesNotGetRequirepassBack() throws IOException {
        Accounts locked = parse("user default on ~* +@all");
        Path file = folder.resolve("users.acl");
        UserFile.write(file, locked);
        Configuration saved = Sources.set(settings("requirepass = old"), "aclfile=" + file);
        assertThat(begun(saved)).isEqualTo(locked);
        assertThat(UserFile.loading(saved).apply(parse("user default on >other")))
                .isEqualTo(locked);

        Configuration own = settings("requirepass = old\n");
        own.rewrite(List.of(), Optional.of(UserFile.settings(locked, own)));
        assertThat(begun(settings(Files.readString(folder.resolve("node.conf")))))
                .isEqualTo(locked);
        assertThat(begun(settings("requirepass = old\nuser default on resetpass nopass"))
                        .isOpen())
                .isFalse();
    }

    @Test
    void aLoadKeepsThePresentPasswordsInPlaceOfRequirepassAndNeverOpensTheDefaultUser() throws IOException {
        Path file = folder.resolve("users.acl");
        for (String line : List.of("user default on +get", "user default on nopass +get")) {
            Files.writeString(file, line);
            var load = UserFile.loading(Sources.set(settings("requirepass = old"), "aclfile=" + file));
            assertThat(load.apply(parse("user default on >a >b"))).isEqualTo(parse("user default on >a >b +get"));
            assertThat(load.apply(parse("user default on"))).isEqualTo(parse("user default on +get"));
            assertThat(load.apply(parse("user default off nopass"))).isEqualTo(parse("user default on >old +get"));
        }
    }

    @Test
    void aRewriteReplacesTheUsersInPlaceAndReadsBackTheSame() throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "marked\n");
        Configuration before = settings("# first\nuser old on\nrequirepass-file = \"" + secret + "\"\nuser older on\n");
        Accounts odd = Accounts.of(UserFile.parse("f", "user = on ~\u00ff\"\"\"' (~a\\b +get)".getBytes(ISO_8859_1)));
        Account usual = begun(before).defaultAccount().apply(List.of("-keys".getBytes(UTF_8)), false, List.of());
        Accounts changed = odd.with(usual);
        before.rewrite(List.of(), Optional.of(UserFile.settings(changed, before)));
        String text = Files.readString(folder.resolve("node.conf"));
        assertThat(text)
                .startsWith("# first\nuser ")
                .doesNotContain("user old", "marked", usual.passwordHashes().getFirst());
        assertThat(begun(settings(text))).isEqualTo(changed);
    }
}
