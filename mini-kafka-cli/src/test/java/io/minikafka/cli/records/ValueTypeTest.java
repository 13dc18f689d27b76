package io.minikafka.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ValueTypeTest {
    @ParameterizedTest
    @CsvSource({
        "NUMBER, ff, -1",
        "NUMBER, 0100, 256",
        "NUMBER, 0000002a, 42",
        "NUMBER, 8000000000000000, -9223372036854775808",
        "NUMBER, 010203,",
        "NUMBER, '',",
        "FLOAT, 3dcccccd, 0.1",
        "FLOAT, c004000000000000, -2.5",
        "FLOAT, 7fc00000, \"NaN\"",
        "FLOAT, 00,",
        "UUID, 000102030405060708090a0b0c0d0eff, \"00010203-0405-0607-0809-0a0b0c0d0eff\"",
        "UUID, 00,",
        "HEX, 00ff, \"00ff\"",
        "BASE64, 00ff, \"AP8=\""
    })
    void bytesOfTheRightLengthBecomeJson(ValueType type, String hex, String json) {
        assertThat(type.json(HexFormat.of().parseHex(hex))).isEqualTo(Optional.ofNullable(json));
    }
}
