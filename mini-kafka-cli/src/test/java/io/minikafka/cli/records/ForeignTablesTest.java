package io.minikafka.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables as database clients, banks and spreadsheets write them. An apostrophe stands for a quote, and a tilde for a line feed. */
final class ForeignTablesTest {
    private static final String ROWS =
            text("{'id':1,'item':'coffee','amount':3.50}{'id':2,'item':'tea','amount':2.75}");
    private static final List<String> CSV = List.of("--csv");
    private static final List<String> FORCED = List.of("--csv", "--yes");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id,item,amount\r~--,----,------\r~1,coffee,3.50\r~2,tea,2.75\r~\r~(2 rows affected)\r~",
                "id,item,amount~--,----,------~1,coffee,3.50~2,tea,2.75~",
                "Changed database context to shop.~id,item,amount~--,----,------~1,coffee,3.50~~id,item,amount~--,----,------~2,tea,2.75",
                "id|item|amount~1|coffee|3.50~2|tea|2.75~(2 rows)~Time: 0.581 ms~",
                "id|item|amount~1|coffee|3.50~2|tea|2.75~(2 Zeilen)~",
                "id,item,amount~1,coffee,3.50~2,tea,2.75~INSERT 0 2~",
                "id,item,amount~1,coffee,3.50~2,tea,2.75~(2 rows affected),,~",
                "id\titem\tamount~1\tcoffee\t3.50~2\ttea\t2.75~\\.~",
                "id,item,amount~1,coffee,3.50~2,tea,2.75~\u001a",
                "```csv~id,item,amount~1,coffee,3.50~2,tea,2.75~```",
                "id,item,amount~==========~1,coffee,3.50~2,tea,2.75~*** END OF REPORT ***",
                "id,item,amount~1,coffee,3.50~2,tea,2.75~---,---,---~Total,,6.25",
                "id,item,amount~1,coffee,3.50~2,tea,2.75~,Total,6.25",
                "id,item,amount~1,coffee,3.50~2,tea,2.75~Summe,,6.25",
                "id,item,amount~1,coffee,3.50~(1 row)~id,item,amount~2,tea,2.75~(1 row)",
                "id,item,amount~1,coffee,3.50~2,tea,2.75~Number of rows,2",
                "SQL> select id, item, amount from t;~~'id','item','amount'~1,'coffee',3.50~2,'tea',2.75~~2 rows selected.~~SQL> spool off~"
            })
    void aLineThatIsNoRowIsTreatedLikeATitle(String table) throws IOException {
        for (List<String> options : List.of(CSV, with(CSV, "--short-rows"))) {
            for (TriedImport refused : bothWays(table, options)) {
                assertThat(refused.records()).isEmpty();
                assertThat(refused.said()).endsWith("--yes accepts that").doesNotContain("--short-rows");
            }
            for (TriedImport forced : bothWays(table, with(options, "--yes"))) {
                assertThat(forced.values()).isEqualTo(ROWS);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            n~-~1~2~~(2 rows affected)         | {'n':1}{'n':2}
            name~Ann~(1 row)~Time: 1.2 ms      | {'name':'Ann'}
            SQL> select 1;~name~Ann~~1 row selected. | {'name':'Ann'}
            name,city~Ann,Rome~~Saved by the shop | {'name':'Ann','city':'Rome'}
            name,n~Ann,1~----,---~sum,1        | {'name':'Ann','n':1}
            name,city,n~Ann,Rome,1~Total,,1    | {'name':'Ann','city':'Rome','n':1}
            name,n,city~Ann,1,Rome~Gesamt:,1,  | {'name':'Ann','n':1,'city':'Rome'}
            name~Ann~Warning: Null value is eliminated by an aggregate. | {'name':'Ann'}
            a,b~-,-~~(0 rows affected)         | ``
            """)
    void suchLinesAreAlsoFoundInNarrowTables(String table, String expected) throws IOException {
        assertThat(TriedImport.ofFile(folder, text(table), CSV).said()).endsWith("--yes accepts that");
        assertThat(TriedImport.ofFile(folder, text(table), FORCED).values()).isEqualTo(text(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', quoteCharacter = '`', textBlock = """
            name,city~-,-~Total,Rome~(2 rows),Oslo @ {'name':'-','city':'-'}{'name':'Total','city':'Rome'}{'name':'(2 rows)','city':'Oslo'}
            name,city~Sumo,~'Total',               @ {'name':'Sumo','city':null}{'name':'Total','city':null}
            'a'~'(2 rows)'~'---'                   @ {'a':'(2 rows)'}{'a':'---'}
            a~x~~Ann Lee~(not known)               @ {'a':'x'}{'a':'Ann Lee'}{'a':'(not known)'}
            a,b~x,y~'---',---                      @ {'a':'x','b':'y'}{'a':'---','b':'---'}
            a,b~1,x~EOF 2,y~Sumo,z                 @ {'a':'1','b':'x'}{'a':'EOF 2','b':'y'}{'a':'Sumo','b':'z'}
            'a','b'~1,'x~|---|---|~y'              @ {'a':1,'b':'x\\n|---|---|\\ny'}
            name,city~Ann ,Rome~-,-                @ {'name':'Ann ','city':'Rome'}{'name':'-','city':'-'}
            'age','n'~18+,3~65+,4                  @ {'age':'18+','n':3}{'age':'65+','n':4}
            disk partition,byte offset,max value~1,2,3 @ {'disk partition':1,'byte offset':2,'max value':3}
            'item' 'n'~'hot tea' 2                 @ {'item':'hot tea','n':2}
            """)
    void aRowThatResemblesSuchALineStaysARow(String table, String expected) throws IOException {
        assertThat(TriedImport.ofFile(folder, text(table), CSV).values()).isEqualTo(text(expected));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " id |  item~----+--------~  1 | coffee~(1 row)~",
                " id ~----~  1~(1 row)~",
                "+----+--------+~| id | item   |~+----+--------+~|  1 | coffee |~+----+--------+~",
                "┌────┬────────┐~│ id │  item  │~├────┼────────┤~│ 1  │ coffee │~└────┴────────┘~",
                "| id |  item  |~|----|--------|~| 1  | coffee |~",
                "id | item~:-- | --:~1 | coffee~",
                "~        ID ITEM~---------- ------~         1 coffee~",
                "id         ,item      \r~-----------,----------\r~          1,coffee    \r~",
                "-[ RECORD 1 ]--~id     | 1~item   | coffee~",
                "*************************** 1. row ***************************~  id: 1~item: coffee~",
                "  1 | coffee | 3.5~  2 | tea    |   7~",
                "  id = 1~item = coffee~"
            })
    void aDrawnTableIsRefusedWithTheOptionsThatPrintCsv(String table) throws IOException {
        for (TriedImport refused : bothWays(table, with(FORCED, "--short-rows"))) {
            assertThat(refused.records()).isEmpty();
            assertThat(refused.said())
                    .contains(
                            "psql --csv",
                            "sqlite3",
                            "duckdb -csv -nullvalue ''",
                            "mysql --batch --raw",
                            "sqlcmd",
                            "sqlplus");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\tb~'x'\tNULL~C:\\new\t1~", "a,b~---,---~'x',NULL~C:\\new,1~~(2 rows affected)~"})
    void whatMysqlAndSqlcmdPrintIsReadWithTheAdvisedOptions(String table) throws IOException {
        String advice = TriedImport.ofPipe("+---+\n| a |\n", CSV).advice("--quoting[^;]*");

        assertThat(TriedImport.ofFile(folder, text(table), List.of(("--csv --yes " + advice).split(" ")))
                        .values())
                .isEqualTo(text("{'a':'\\'x\\'','b':null}{'a':'C:\\\\new','b':1}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            +5,25 -20,75            | 5.25 -20.75
            5.25- 12.00 1.50+       | -5.25 12.00 1.50
            (5.25) (1,234.50) 7     | -5.25 -1234.50 7
            1.234,50- 3-            | -1234.50 -3
            3.8+ 3.10+              | '3.8+' '3.10+'
            12,345.67+ 5.25-        | 12345.67 -5.25
            $5.25 _$-___            | 5.25 0
            +5 -3 0                 | 5 -3 0
            $1,234.50 -$5 ($7.25) $-2 | 1234.50 -5 -7.25 -2
            5,25_€ -1.234,00_€      | 5.25 -1234.00
            +4930 +3312             | '+4930' '+3312'
            +49_301_234_567 -1      | '+49 301 234 567' '-1'
            +1.4155551234 2.5       | '+1.4155551234' '2.5'
            (030) (12) 12-          | '(030)' '(12)' '12-'
            (12) 7                  | '(12)' '7'
            $5.25 €5.25             | '$5.25' '€5.25'
            -5.25- (5.25 +-5.25     | '-5.25-' '(5.25' '+-5.25'
            ='01067' 75011 ='A''1'  | '01067' '75011' 'A\\'1'
            '=''01067''' '=''123''' | '01067' '123'
            ='a'&'b'                | '=\\'a\\'&\\'b\\''
            """)
    void anAmountIsANumberAndAnIdentifierIsText(String cells, String values) throws IOException {
        String table = "n;x~" + cells.replace(" ", ";y~").replace('_', ' ') + ";y";
        String expected = "{'n':" + values.replaceAll(" (?!\\d{3}[ '])", ",'x':'y'}{'n':") + ",'x':'y'}";

        for (TriedImport tried : bothWays(table, CSV)) {
            assertThat(tried.values()).isEqualTo(text(expected));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a,b~1,x~No 2~3,z", "a,b~1,x~(1 rows affected)~sku,qty~---,---~A,5"})
    void noRowMayFollowTheEndOfTheTable(String table) throws IOException {
        TriedImport refused = TriedImport.ofFile(folder, text(table), with(FORCED, "--short-rows"));

        assertThat(refused.said()).contains("line 3 looks like the end of the table, but rows follow it");
        assertThat(refused.records()).isEmpty();
    }

    @Test
    void aPlaceholderMayBeAttachedToItsOptionButNotLeftOut() throws IOException {
        assertThat(TriedImport.ofFile(folder, "a,b\n--,NA", List.of("--csv", "--null=--", "--null=NA"))
                        .values())
                .isEqualTo(text("{'a':null,'b':null}"));
        assertThatThrownBy(() -> TriedImport.ofFile(folder, "a", List.of("--null", "--csv")))
                .hasMessage("--null needs a TEXT");
    }

    @Test
    void anApostropheBeforeACodeProtectsIt() throws IOException {
        assertThat(TriedImport.ofFile(folder, "a,b\n'01067,'99\n'75011,'tis", CSV)
                        .values())
                .isEqualTo("{\"a\":\"01067\",\"b\":\"'99\"}{\"a\":\"75011\",\"b\":\"'tis\"}");
    }

    @Test
    void aLatePhoneNumberInAPipeDoesNotLoseItsPlus() throws IOException {
        assertThat(TriedImport.ofPipe("n\n" + "7\n".repeat(1000) + "+4930", CSV).said())
                .contains("line 1002", "--text n");
    }

    /** The second column has the form of the advice. Where that leaves a choice to the user, the third has the choice. */
    @ParameterizedTest
    @DisabledOnOs(OS.WINDOWS) // the advice is for a POSIX shell
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'item'\t'amount'~'1'\t'coffee'\t3.5~'2'\t'tea'\t2.75 | --header-line \\d \\S+ \\S+ | | {'column1':'1','item':'coffee','amount':3.5}{'column1':'2','item':'tea','amount':2.75}
            'item' 'unit price'~'a' 'tea' 2.75 | --header-line \\d \\S+ '[^']*' | | {'column1':'a','item':'tea','unit price':2.75}
            'x'~'a'\t1~'b'\t2      | --header-line \\d \\S+ \\S+ | | {'column1':'a','x':1}{'column1':'b','x':2}
            n,x~1,a~--,b             | --null.*            |     | {'n':1,'x':'a'}{'n':null,'x':'b'}
            n,x~1,a~-,b              | --null.*            |     | {'n':1,'x':'a'}{'n':null,'x':'b'}
            n,x~1,a~\\N,b            | --null.*            |     | {'n':1,'x':'a'}{'n':null,'x':'b'}
            n,x~#N/A,a~1,b           | --null.*            |     | {'n':null,'x':'a'}{'n':1,'x':'b'}
            a b;x~1.234;y            | --text '.*'         |     | {'a b':'1.234','x':'y'}
            --;x~1.234;y             | --text \\S+         |     | {'--':'1.234','x':'y'}
            n;x~$5;y                 | --text \\S+         |     | {'n':'$5','x':'y'}
            n;x~1.234;y              | --decimal \\.       |     | {'n':1.234,'x':'y'}
            n;x~(1.234);y            | --decimal ,         |     | {'n':-1234,'x':'y'}
            name,city~Ann,Rome~Bob Lee | --short-rows      |     | {'name':'Ann','city':'Rome'}{'name':'Bob Lee','city':null}
            a,b~Ann,'x~y'~Bob Lee    | --short-rows        | --quoting double | {'a':'Ann','b':'x\\ny'}{'a':'Bob Lee','b':null}
            a,b~1,'say \\'hi\\''     | --quoting backslash |     | {'a':1,'b':'say \\'hi\\''}
            a,b~'Heroes' (live),3    | --quoting none      |     | {'a':'\\'Heroes\\' (live)','b':3}
            a,b~1,'x~2,y'            | --quoting double    |     | {'a':1,'b':'x\\n2,y'}
            'a'~'75011'              | --quoted text       |     | {'a':'75011'}
            'a'~'75011'              | --quoted any        |     | {'a':75011}
            'a'~'[1]'                | --quoted export     |     | {'a':[1]}
            a,b;c~x,y;z              | --delimiter         | ';' | {'a,b':'x,y','c':'z'}
            1,2~3,4                  | --columns           | a,b | {'a':1,'b':2}{'a':3,'b':4}
            a,a~1,2                  | --header-line \\d   | --columns a,b | {'a':1,'b':2}
            Title~a,b~1,2            | --header-line       | 2   | {'a':1,'b':2}
            +------+~Shop~+------+~a,b~1,2 | --header-line | 4   | {'a':1,'b':2}
            a,b~1,2~a,b~3,4          | --yes               |     | {'a':1,'b':2}{'a':3,'b':4}
            """)
    void thePrintedAdviceGivesTheRightRecords(String table, String form, String choice, String expected)
            throws IOException {
        String advice = TriedImport.ofFile(folder, text(table), CSV).advice(form);
        String words =
                TriedImport.shell(folder, "printf '%s\\n' --csv " + advice + " " + (choice == null ? "" : choice));

        for (TriedImport followed : bothWays(table, words.lines().toList())) {
            assertThat(followed.values()).isEqualTo(text(expected));
            assertThat(followed.said().contains("--")).as(followed.said()).isFalse();
        }
    }

    private List<TriedImport> bothWays(String table, List<String> options) throws IOException {
        return List.of(TriedImport.ofFile(folder, text(table), options), TriedImport.ofPipe(text(table), options));
    }

    private static List<String> with(List<String> options, String more) {
        return Stream.concat(options.stream(), Stream.of(more)).toList();
    }

    private static String text(String shorthand) {
        return shorthand.replace('\'', '"').replace('~', '\n');
    }
}
