package io.minikafka.common.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UserTextTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsSettingsAndValuesWithAMarkAndTheLineEndsOfWindows(String encoding) throws IOException {
        Charset charset = Charset.forName(encoding);

        assertThat(UserText.readSettings(file("\uFEFFa=zoë\r\n\r\nb=1,\\\r\n  2\r\n", charset)))
                .isEqualTo(Map.of("a", "zoë", "b", "1,2"));
        assertThat(UserText.readValue(file("\uFEFF \r\n sécret \r\n\t\r\n", charset)))
                .isEqualTo(" sécret ");
    }

    @Test
    void onlyACommentMayHaveBytesThatAreNotUtf8() throws IOException {
        Path file = file("# Zoë\nb=\u00c3\u00a9\nc=\\u00e9\n", ISO_8859_1);

        assertThat(UserText.readSettings(file)).isEqualTo(Map.of("b", "é", "c", "é"));
        Path wrong = file("password=sécret\n", ISO_8859_1);
        assertThatThrownBy(() -> UserText.readSettings(wrong))
                .hasMessage(wrong + " is not UTF-8 in the value of password; save it as UTF-8");
    }

    @Test
    void namesTheLineWithAPathThatLooksLikeAnEscape() throws IOException {
        Path file = file("# C:\\users\na=C:\\\\users\nb=C:\\users\nc=1\n", UTF_8);

        assertThatThrownBy(() -> UserText.readSettings(file))
                .hasMessageStartingWith(file + " has \\u without four hexadecimal digits in line 3;");
    }

    @Test
    void explainsAMissingFileWhosePathHasLostItsBackslashes() throws IOException {
        Path path = Path.of(
                UserText.readSettings(file("file=C:\\keys\\ca.pem", UTF_8)).getProperty("file"));

        assertThatThrownBy(() -> UserText.read(path))
                .hasMessage("C:keysca.pem: no such file; in a settings file, write / or \\\\ for each backslash");
    }

    @Test
    void doesNotGuessTheEncodingOfAPassword() throws IOException {
        Path file = file("\nsécret\n", ISO_8859_1);

        assertThatThrownBy(() -> UserText.readValue(file))
                .hasMessage(file + " is not UTF-8 in line 2; save it as UTF-8 without zero bytes");
    }

    @Test
    void refusesUtf16WithoutAMarkAlsoWhereItWasAppended() throws IOException {
        Path whole = file("a=1\r\n", UTF_16LE);
        Path appended = file("a=" + "1".repeat(9000) + "\nb\0=\0", UTF_8);

        assertThatThrownBy(() -> UserText.readSettings(whole)).hasMessage(whole + " is not UTF-8; save it as UTF-8");
        assertThatThrownBy(() -> UserText.readSettings(appended)).hasMessageContaining("is not UTF-8");
    }

    @Test
    void takesTheFirstLineThatIsNotBlank() throws IOException {
        byte[] saved = "\uFEFF\r\n \r\n sécret\r\nmore\r\n".getBytes(UTF_16LE);

        assertThat(UserText.readFirstLine("it", new ByteArrayInputStream(saved)))
                .contains(" sécret");
        assertThat(UserText.readFirstLine("it", new ByteArrayInputStream(saved, 0, 6)))
                .isEmpty();
    }

    @Test
    void namesAMissingFileAFolderAndTheLimit() {
        assertThatThrownBy(() -> UserText.read(folder.resolve("none"))).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> UserText.read(folder)).hasMessageStartingWith(folder + " cannot be read: ");
        assertThatThrownBy(() -> UserText.read("it", new ByteArrayInputStream(new byte[UserText.MAX_BYTES + 1])))
                .hasMessage("it is too long; allowed: 16777216 bytes");
    }

    private Path file(String text, Charset charset) throws IOException {
        return Files.write(Files.createTempFile(folder, "saved", ".txt"), text.getBytes(charset));
    }
}
