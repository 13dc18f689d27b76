package io.minikafka.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.cli.failure.CliException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** In the texts, an apostrophe stands for a quote and a tilde for a line feed. */
final class CsvInputTest {
    private static final Optional<Runnable> CONSENT = Optional.of(() -> {});

    private final ByteArrayOutputStream warnings = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zip,total,note~75011,1219.06,'a, é'~01067,12.50,'b~''c'~",
                "zip;total;note~75011;1.219,06;a, é~01067;12,50;'b~''c'",
                "sep=;~zip;total;note~75011;1 219,06;a, é~01067;12,50;'b~''c'",
                "Orders, January~zip\ttotal\tnote~75011\t1,219.06\ta, é~~01067\t12.50\t'b~''c'~",
                "Orders,,,~Saved:,today,,~,,,~zip, total ,note,~'75011','1219.06','a, é',~,,,~01067, 12.50,'b~''c',~",
                "Account;DE12~Period;January~~zip;total;note~75011;1.219,06;a, é~01067;12,50;'b~''c'",
                "zip|total|note~75011|1219.06|a, é~zip|total|note~01067|12.50|'b~''c'~"
            })
    void aTableAsSpreadsheetsSaveItGivesTheResultOfACleanOne(String table) throws IOException {
        String windows = "\uFEFF" + text(table).replace("\n", "\r\n").replace("b\r\n", "b\n"); // as Excel
        for (byte[] bytes : List.of(
                text(table).getBytes(UTF_8), windows.getBytes(UTF_8), windows.getBytes(StandardCharsets.UTF_16LE))) {
            assertThat(values(bytes, "", CONSENT))
                    .isEqualTo(
                            "{'zip':'75011','total':1219.06,'note':'a, é'}{'zip':'01067','total':12.50,'note':'b\\n\\'c'}");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a,b,c~TRUE,,-1.234 | | {'a':true,'b':null,'c':-1.234}
            a,b,c~+4930,12E3,1234567890123456 | | {'a':'+4930','b':'12E3','c':'1234567890123456'}
            a,b~01/02/2026,1.5E+3 | | {'a':'01/02/2026','b':1.5E+3}
            a;b~1.234;x~2,5;y | | {'a':1234,'b':'x'}{'a':2.5,'b':'y'}
            a;b~1.234;7 | --decimal , --text b | {'a':1234,'b':'7'}
            a;b~1\u00a0500;2 000 000 | | {'a':1500,'b':2000000}
            a, b~x, y | | {'a':'x','b':'y'}
            `'a', 'b'~1, 'x, y'~2,  z` | | {'a':1,'b':'x, y'}{'a':2,'b':' z'}
            a,b~x, y | | {'a':'x','b':' y'}
            a~1~n/a | | {'a':'1'}{'a':'n/a'}
            a~x;y~z | | {'a':'x;y'}{'a':'z'}
            ,a~0,x | | {'column1':0,'a':'x'}
            a,b~.5,-.25~1.25,.5e3 | | {'a':0.5,'b':-0.25}{'a':1.25,'b':0.5e3}
            a;b~,5;.~-,25;- | | {'a':0.5,'b':'.'}{'a':-0.25,'b':'-'}
            `# station 12, hourly~# unit: C, hPa~time,temp~2026-01-01,3.5` | | {'time':'2026-01-01','temp':3.5}
            `# a, b~name,city~Ann,Rome~#Bob,Oslo` | | {'name':'Ann','city':'Rome'}{'name':'#Bob','city':'Oslo'}
            `#unit: C, hPa~temp~3.5` | | {'temp':3.5}
            `#,name~1,Ann~2,Bob` | | {'#':1,'name':'Ann'}{'#':2,'name':'Bob'}
            `# a note, short~# x,y~1,2` | | {'# x':1,'y':2}
            a,b~'{\\'a\\':1}','c:\\\\d\\e\\\\'~x\\y,'' | --quoting backslash | {'a':'{\\'a\\':1}','b':'c:\\\\d\\\\e\\\\'}{'a':'x\\\\y','b':null}
            a;b~'Heroes' (live);3 | --quoting none | {'a':'\\'Heroes\\' (live)','b':3}
            a;b~1;'x~2;y' | --quoting none | {'a':1,'b':'\\'x'}{'a':2,'b':'y\\''}
            a;b~1;'x~2;y' | --quoting double | {'a':1,'b':'x\\n2;y'}
            a,b~1,'12 Main St~Springfield, IL' | | {'a':1,'b':'12 Main St\\nSpringfield, IL'}
            a,b,c~1,x~2,y,'z'~3 | --short-rows | {'a':1,'b':'x','c':null}{'a':2,'b':'y','c':'z'}{'a':3,'b':null,'c':null}
            1,2~3,4 | --columns a,b | {'a':1,'b':2}{'a':3,'b':4}
            x,y~a,a~1,2 | --header-line 2 --columns a,b | {'a':1,'b':2}
            """)
    void allCellsOfAColumnGetOneType(String table, String options, String expected) throws IOException {
        assertThat(values(text(table).getBytes(UTF_8), options, CONSENT)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a;b~1;x~1.234;y | | line 3 has '1.234' in the column a, which can be read in more than one way
            a,b~'1,234',x | | line 2 has '1,234' in the column a
            a,b~192.168.100.200,x | | can be read in more than one way
            a,b;c~x,y;z | | may be separated by
            a,b~'x~y',1~2 | | line 4 has 1 cell, but the table has 2 columns
            a,b~x,y,z | | line 2 has 3 cells
            a,b~1,'x~2,y~ | | line 2 has a quote that is never closed
            a,b~1,'x'y | | line 2 has text after the closing quote
            id;title;year~1;'Night Train;1989~2;Plain;1990~3;The 12';1991~4;Last;1992 | | line 2 has a quoted cell of several lines
            a,b~x,y~Ann,'tall~Bob,6' | | line 3 has a quoted cell of several lines
            a,b,c~1,'x,NA~2,y',1991 | | line 2 has a quoted cell of several lines
            a\tb\tc~1\t'x\tsoon~2\ty'\t1991 | | line 2 has a quoted cell of several lines
            a~'x~y' | | line 2 has a quoted cell of several lines
            a,b,c~1,'x~2,y',z | --short-rows | line 2 has a quoted cell of several lines
            a,a~1,2 | | has the column a twice
            a,b~1,2 | --key-field c | has no column c
            a,b~1,01/02/2026 | --timestamp-field b | may begin with the day or with the month
            a,b~1,2026-02-01 10:00 | --timestamp-field b | has no time zone
            a,b~1,20260201 | --timestamp-field b | is not a certain time
            a,b~1,1969-01-01T00:00Z | --timestamp-field b | line 2 has '1969
            """)
    void whatIsWrongOrAmbiguousIsRefused(String table, String options, String message) {
        assertThatThrownBy(() -> values(text(table).getBytes(UTF_8), options))
                .isInstanceOf(CliException.class)
                .hasMessageContaining(text(message));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'a','b'~'75011',1 | | {'a':'75011','b':1}
            'a','b'~'',1~'x','' | --quoted text | {'a':'','b':1}{'a':'x','b':null}
            'a','b'~'[1]',1~'{}',2 | --quoted text | {'a':'[1]','b':1}{'a':'{}','b':2}
            'a','b','c'~1234567890123456,12E3,1 | | {'a':1234567890123456,'b':12E3,'c':1}
            'a','b'~75011,1~'01067',true~7,2 | | {'a':75011,'b':1}{'a':'01067','b':true}{'a':7,'b':2}
            'a','b'~75011,1~'01067',true~7,2 | --quoted text | {'a':'75011','b':'1'}{'a':'01067','b':'true'}{'a':'7','b':'2'}
            'a','b'~'[1]',1234567890123456~'{}','x' | --quoted export | {'a':[1],'b':1234567890123456}{'a':{},'b':'x'}
            'a','b'~'[1]',1~'[2',2 | --quoted export | {'a':'[1]','b':1}{'a':'[2','b':2}
            'a','b'~'[1]',1 | --quoted export --text a | {'a':'[1]','b':1}
            'a','b'~'a','b'~'x','y' | --quoted export | {'a':'a','b':'b'}{'a':'x','b':'y'}
            'a','b'~'75011',1 | --quoted any | {'a':75011,'b':1}
            'a','b'~'75011','1' | --quoted any | {'a':75011,'b':1}
            'a','b'~'75011','1' | --quoted text | {'a':'75011','b':'1'}
            a,b~'75011',1 | | {'a':75011,'b':1}
            'a','b','c'~'75011',1,x | | {'a':75011,'b':1,'c':'x'}
            'a','b'~'1,234.5',1~7,2 | --quoted any | {'a':1234.5,'b':1}{'a':7,'b':2}
            'a','b'~'1,5',1 | --decimal , --quoted any | {'a':1.5,'b':1}
            a,b~NA,x~2,- | --null NA --null - | {'a':null,'b':'x'}{'a':2,'b':null}
            'a','b'~'NA',NA~'7',2 | --null NA | {'a':'NA','b':null}{'a':'7','b':2}
            """)
    void quotesAndPlaceholdersShowTheType(String table, String options, String expected) throws IOException {
        assertThat(values(text(table).getBytes(UTF_8), options)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "a"~"75011"           | --quoted export
            "a"~"x"~"'+49 30"     | --quoted export
            "a"~"[1]"             | --quoted export
            "a","b"~"[1]",1       | --quoted export
            "a","b"~"",1~2,3      | --quoted export
            Title~a,b~1,2         | --header-line
            1,2~3,4               | --columns
            a,b~x,y~a,b           | repeats its header
            \uFEFF"a","b"~"'01067",1 | --spreadsheet
            a~"x~y"               | --quoting none
            """)
    void whatMayNotComeBackUnchangedIsRefused(String table, String advice) {
        assertThatThrownBy(() -> values(table.replace('~', '\n').getBytes(UTF_8), ""))
                .isInstanceOfSatisfying(
                        CliException.class,
                        e -> assertThat(e.getMessage() + e.next()).contains(advice));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void lineEndsInsideQuotesStayAsTheyAre(String end) throws IOException {
        String table = "sep=;" + end + "a;b" + end + "\"1\r\n2\r3\n4\";x" + end + ("y;z" + end).repeat(1000);

        assertThat(values(table.getBytes(UTF_8), ""))
                .isEqualTo("{'a':'1\\r\\n2\\r3\\n4','b':'x'}" + "{'a':'y','b':'z'}".repeat(1000));
    }

    @Test
    void aCarriageReturnInTheLastCellDoesNotJoinRows() throws IOException {
        assertThat(values(text("a~'x\r'~12' pizza\r~'''\ry'~z").getBytes(UTF_8), "--quoting double"))
                .isEqualTo("{'a':'x\\r'}{'a':'12\\' pizza'}{'a':'\\'\\ry'}{'a':'z'}");
    }

    @Test
    void anotherEncodingMustBeNamed() throws IOException {
        byte[] table = "a\nin €".getBytes(Charset.forName("windows-1252"));

        assertThatThrownBy(() -> values(table, ""))
                .hasMessage("input is not UTF-8 in line 2; save it as UTF-8 without zero bytes");
        assertThatThrownBy(() -> values("a,b\n1,2\n".getBytes(StandardCharsets.UTF_16LE), ""))
                .hasMessageStartingWith("input is not UTF-8 in line 1");
        assertThat(values("Köln\na,b\n1,\"\0\"".getBytes(StandardCharsets.ISO_8859_1), "", CONSENT))
                .isEqualTo("{'a':1,'b':'\\u0000'}");
        assertThat(values(table, "--encoding windows-1252")).isEqualTo("{'a':'in €'}");
    }

    @Test
    void aRowHasLimits() {
        for (String row : List.of(",".repeat(20_000), "x".repeat((16 << 20) + 1))) {
            assertThatThrownBy(() -> values(("a\n" + "b\n".repeat(999) + row).getBytes(UTF_8), ""))
                    .hasMessageStartingWith("line 1001 begins a row that is too long");
        }
    }

    @Test
    void skippedTextAndAnOddCellAreNamed() throws IOException {
        values("Title\na,b\n-,2\n3,n/a".getBytes(UTF_8), "", CONSENT);

        assertThat(warnings.toString(UTF_8))
                .contains(
                        "--null -",
                        "line 2 is taken as the header",
                        "line 3 has \"-\" in the column a",
                        "line 4 has \"n/a\" in the column b")
                .hasLineCount(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a,b~1,'say \\'hi\\''  | --quoting backslash
            a,b~'Heroes' (live),3 | --quoting none
            a,b~1,'x~2,y'         | --quoting none
            a,b,c~1,x,y~2,z       | --short-rows
            """)
    void aRefusalNamesTheOptionThatReadsTheTable(String table, String option) throws IOException {
        byte[] bytes = text(table).getBytes(UTF_8);

        assertThatThrownBy(() -> values(bytes, ""))
                .isInstanceOfSatisfying(
                        CliException.class, e -> assertThat(e.next()).contains(option));
        assertThat(values(bytes, option)).startsWith("{'a':");
    }

    @Test
    void onlyWhatLooksLikeAPlaceholderIsAdvisedAsOne() throws IOException {
        values("a\n1\nhPa".getBytes(UTF_8), "");

        assertThat(warnings.toString(UTF_8))
                .contains("the whole column is text")
                .doesNotContain("--null");
    }

    private static String text(String shorthand) {
        return shorthand.replace('\'', '"').replace('~', '\n');
    }

    private String values(byte[] table, String options) throws IOException {
        return values(table, options, Optional.empty());
    }

    private String values(byte[] table, String options, Optional<Runnable> consent) throws IOException {
        String[] words =
                ("--csv " + Objects.requireNonNullElse(options, "")).strip().split(" ", -1);
        RecordSource source = CommandLine.populateCommand(new InputFormat(), words)
                .reader(
                        new RecordTemplate("t", null, null, List.of()),
                        false,
                        new InputWarnings(new PrintStream(warnings, true, UTF_8), "produce", consent))
                .open("input", new ByteArrayInputStream(table));
        StringBuilder values = new StringBuilder();
        for (var next = source.next(); next.isPresent(); next = source.next()) {
            values.append(new String(next.get().value(), UTF_8));
        }
        return values.toString().replace('"', '\'');
    }
}
