package io.minikafka.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Records as other programs save them. An apostrophe stands for a quote, a tilde for a line feed, and a dash for null. */
@DisabledOnOs(OS.WINDOWS) // the advice is for a POSIX shell
final class ForeignExportsTest {
    private static final List<String> JSON = List.of("--json");
    private static final List<String> FORCED = List.of("--json", "--yes");

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kafkactl's input | {'partition':0,'offset':0,'headers':{'trace':'t1'},'key':'k1','value':'one','timestamp':'2027-01-08T10:00:00Z'}~{'partition':0,'offset':1,'headers':{'trace':'t2'},'key':'k2','value':'two','timestamp':'2027-01-08T10:00:01Z'} | k1 one [trace=t1] 1799402400000 ~ k2 two [trace=t2] 1799402401000
            rpk       | {~'topic':'t','key':'abcd','value':'efgh','headers':[{'key':'h','value':'abcd'}],'timestamp':5,'partition':0,'offset':0~}~{'topic':'t','value':'abcd','timestamp':6,'partition':0,'offset':1} | abcd efgh [h=abcd] 5 ~ - abcd [] 6
            Conduktor | {'timestamp':5,'partition':0,'offset':1,'key':null,'value':{'id': '4'}} | - {'id':'4'} [] 5
            AKHQ      | [{'partition':0,'offset':1,'timestamp':'2027-01-08T11:00:00.5+01:00','headers':[{'key':'h','value':'x'}],'key':'k','value':'v'}] | k v [h=x] 1799402400500
            Karapace  | [{'topic':'t','partition':0,'offset':0,'timestamp':5,'key':null,'value':{'n':1}}] | - {'n':1} [] 5
            kcat 1.5  | {'topic':'t','partition':0,'offset':0,'tstype':'create','ts':5,'headers':['h','x'],'key':'k','payload':'v'} | k v [h=x] 5
            a type    | {'key':'k','value':{'type':'AVRO','subject':'s'}} | k {'type':'AVRO','subject':'s'} []
            our own   | {'topic':'t','partition':0,'offset':0,'timestamp':5,'key':'abcd','value':'efgh','headers':[]} | abcd efgh [] 5
            no wrapper | {'key':{'data':1},'value':{'type':'order','data':'JSON'}}~{'value':{'type':'JSON','data':1,'id':2}}~{'value':{'payload':'x','encoding':'text'}} | {'data':1} {'type':'order','data':'JSON'} [] ~ - {'type':'JSON','data':1,'id':2} [] ~ - {'payload':'x','encoding':'text'} []
            """)
    void anExportIsRead(String program, String export, String records) throws IOException {
        TriedImport tried = TriedImport.ofFile(folder, text(export), JSON);

        assertThat(tried.described()).as(program).isEqualTo(records.replace('\'', '"'));
        assertThat(tried.said()).isEmpty();
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Redpanda | | [{'partitionID':0,'offset':0,'timestamp':5,'compression':'uncompressed','isTransactional':false,'headers':[{'key':'trace','value':{'payload':'t1','encoding':'text'}}],'key':{'payload':'k1','encoding':'text','size':2},'value':{'payload':{'n':1},'encoding':'json','size':7}},{'partitionID':0,'offset':1,'timestamp':6,'isTransactional':false,'headers':[],'key':{'payload':'k1','encoding':'text','size':2},'value':{'payload':null,'encoding':'null','size':0}}] | k1 {'n':1} [trace=t1] 5 ~ k1 - [] 6
            Redpanda | | {'partitionID':0,'timestamp':5,'headers':[{'key':'h','value':{'payload':'\\'1e3\\'','encoding':'text','isPayloadNull':false,'size':3}}],'key':{'payload':7,'encoding':'text','size':1},'value':{'payload':'?','rawPayload':'/w==','encoding':'binary','size':1}} | 7 ÿ [h=1e3] 5
            Redpanda | | {'key':{'payload':'k','encoding':'text','isPayloadNull':false},'value':{'payload':'','encoding':'null','isPayloadNull':true}} | k - []
            API v3   | | {'key':{'type':'STRING','data':'k1'},'value':{'type':'JSON','data':{'n':1}}} | k1 {'n':1} []
            API v3   | | {'partition_id':1,'headers':[{'name':'h','value':'/w=='},{'name':'n'}],'key':{'data':'k','type':'JSON'},'value':{'type':'BINARY','data':'/w=='},'timestamp':'2027-01-08T10:00:00Z'}~{'key':{'type':'STRING','data':'k'}} | 'k' ÿ [h=ÿ, n=-] 1799402400000 ~ k - []
            API v3   | | {'value':{'schema_id':3,'data':{'n':1}}} | - {'n':1} []
            API v3   | | {'key':{'data':7},'value':{'data':{'n':1}}} | 7 {'n':1} []
            API v3   | | {'partition_id':1,'value':{'data':{'n':1}}} | - {'n':1} []
            API v3   | | {'entries':[{'id':'1','value':{'type':'STRING','data':'v'}}]} | - v []
            Strimzi  | binary | [{'topic':'t','key':'azE=','value':'/w==','partition':0,'offset':0},{'topic':'t','key':'azE=','value':null,'partition':0,'offset':1}] | k1 ÿ [] ~ k1 - []
            Strimzi  | json | [{'topic':'t','key':'k','value':false,'partition':0,'offset':0,'timestamp':5,'headers':[{'key':'h','value':'dDE='}]}] | 'k' false [h=t1] 5
            Strimzi  | text | {'records':[{'key':'k','value':'v','headers':[{'key':'h','value':'dDE='}]}]} | k v [h=t1]
            Karapace | binary | [{'topic':'t','partition':0,'offset':0,'timestamp':5,'key':null,'value':'/w=='}] | - ÿ [] 5
            Karapace | json | [{'topic':'t','partition':0,'offset':0,'timestamp':5,'key':null,'value':{'n':1},'headers':[{'name':'h','value':'dDE='}]}] | - {'n':1} [h=t1] 5
            kafkactl | binary | {'Partition':0,'Offset':0,'Key':'azE=','Value':'/w=='}~{'Partition':0,'Offset':1,'Key':'azE=','Value':null} | k1 ÿ [] ~ k1 - []
            kafkactl | text | {~'Partition':0,'Offset':0,'Headers':{'h':'x'},'Key':'k','Value':'v','Timestamp':'2027-01-08T10:00:00Z'~}~{'Partition':0,'Offset':1,'Key':'k','Value':null} | k v [h=x] 1799402400000 ~ k - []
            Kafbat   | text | [{'Offset':1,'Key':'k','Partition':0,'Headers':{},'Timestamp':'2027-01-08T10:00:00.000Z'},{'Content':'v','Offset':2,'Partition':0}] | k - [] 1799402400000 ~ - v []
            Kafdrop  | | [{'partition':0,'offset':0,'message':'v','key':'k','headers':{'h':null},'timestamp':'2027-01-08T10:00:00.000Z'},{'partition':0,'offset':1,'message':null,'key':'k'}] | k v [h=-] 1799402400000 ~ k - []
            kaf      | | {'headers':[{'Key':'aA==','Value':'/w=='}],'key':7,'offset':0,'partition':0,'payload':{'n':1},'timestamp':'2027-01-08T10:00:00Z'} | 7 {'n':1} [h=ÿ] 1799402400000
            kaf      | | {'topic':'t','partition':0,'offset':0,'headers':[{'key':'h','value':'x'}],'key':'','payload':'v'} | - v [h=x]
            kaf      | | {'offset':0,'timestamp_type':'create','headers':[{'key':'h','value':'/w==','value_encoding':'base64'}],'key':'k','value':null,'value_encoding':'json'}~{'offset':1,'timestamp_type':'create','key':'/w==','key_encoding':'base64','value':null} | k null [h=ÿ] ~ ÿ - []
            rpk      | | {'topic':'t','key':'k','value':'v','timestamp':5,'partition':0,'offset':0}~{'topic':'t','key':'k','timestamp':6,'partition':0,'offset':1} | k v [] 5 ~ k - [] 6
            Confluent | | [{'topic':'t','partition':0,'offset':0,'timestamp':5,'timestampType':'CREATE_TIME','headers':[{'key':'h','stringValue':'x'}],'key':7,'value':{'n':1},'__confluent_index':0}] | 7 {'n':1} [h=x] 5
            Confluent | | {'timestamp':5,'timestampType':'CREATE_TIME','partition':0,'offset':0,'key':'k','value':null,'headers':[{'key':'h','value':'x'}],'exceededFields':null} | k - [h=x] 5
            is 7     | | [{'key':7,'value':true,'headers':{'h':1.5}}] | 7 true [h=1.5]
            """)
    void thePrintedCommandConvertsAnExport(String named, String format, String export, String records)
            throws IOException {
        TriedImport refused = TriedImport.ofFile(folder, text(export), FORCED);
        assertThat(refused.isRefused()).isTrue();
        assertThat(refused.said()).contains(named).doesNotContain("--json-values", "--yes");

        String converted = TriedImport.shell(folder, command(refused).replace("FORMAT", String.valueOf(format)));

        assertThat(TriedImport.ofFile(folder, converted, JSON).described()).isEqualTo(records.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            raw data  | {'partitionID':0,'headers':[],'value':{'payload':'v','encoding':'text'}}~{'partitionID':0,'value':{'payload':'?','encoding':'binary','size':1}}
            raw data  | {'partitionID':0,'headers':[],'value':{'payload':'','rawPayload':'','encoding':'json','size':99999}}
            tombstone | {'key':'k','offset':0,'partition':0,'payload':''}
            truncated | {'timestampType':'CREATE_TIME','offset':0,'value':'v','exceededFields':['value']}
            FORMAT    | {'Partition':0,'Offset':0,'Value':'/w=='}
            FORMAT    | {'records':[{'value':'abcd'}]}
            """)
    void aConversionPrintsNoRecordIfTheExportLacksData(String cause, String export) throws IOException {
        TriedImport refused = TriedImport.ofFile(folder, text(export), FORCED);

        assertThat(TriedImport.shell(folder, command(refused)))
                .startsWith("jq: error")
                .contains(cause)
                .hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"value", "Message"})
    void noConversionIsAdvisedThatWouldMakeATombstoneOfAValue(String field) throws IOException {
        String line = text("{'Partition':0,'Offset':0,'" + field + "':'v'}");

        assertThat(TriedImport.ofFile(folder, line, JSON).said()).isNotEmpty().doesNotContain("jq");
    }

    @Test
    void aConversionRoundsNoNumberWithAnyVersionOfJq() throws IOException {
        String export = text("{'value':{'type':'JSON','data':[12345678901234567891]}}");

        assertThat(TriedImport.shell(folder, command(TriedImport.ofFile(folder, export, JSON))))
                .containsAnyOf("[12345678901234567891]", "this jq rounds long numbers");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CreateTime:5\tk\tnull", "Partition:0\tOffset:1\tk\tv", "NO_HEADERS\tk\tv"})
    void whatTheConsoleConsumerAddsBecomesNoKey(String line) throws IOException {
        TriedImport refused = TriedImport.ofPipe(line, List.of("-k", "\t"));

        assertThat(refused.records()).isEmpty();
        assertThat(refused.said()).contains("kafka-console-consumer", "kcat -J");
    }

    @Test
    void whatKcatCouldNotDecodeIsNoTombstone() throws IOException {
        String line = "{'offset':0,'tstype':'create','ts':5,'broker':1,'key':'k','payload':null,'payload_error':'x'}";

        assertThat(TriedImport.ofFile(folder, text(line), FORCED).said()).contains("could not decode");
        assertThat(TriedImport.ofFile(folder, text(line), FORCED).isRefused()).isTrue();
    }

    @Test
    void plainJsonIsAdvisedOnlyForWhatIsNoRecord() throws IOException {
        String plain = text("{'id':1}");
        String option = TriedImport.ofFile(folder, plain, JSON).advice("--[a-z-]+");
        TriedImport withoutValue = TriedImport.ofFile(folder, text("{'key':'k','offset':0,'value_size':3}"), FORCED);

        assertThat(TriedImport.ofFile(folder, plain, List.of(option)).values()).isEqualTo(plain);
        assertThat(withoutValue.said()).contains("value is missing").doesNotContain("--json-values");
    }

    @ParameterizedTest
    @CsvSource({"2027-01-08 10:00:00, '(?<=; )--\\S+', UTC", "08/01/2027 10:00Z, --\\S+, dmy"})
    void aTimeThatIsNotCertainNeedsAnOption(String time, String form, String choice) throws IOException {
        String line = text("{'value':'v','timestamp':'" + time + "'}");
        String option = TriedImport.ofFile(folder, line, JSON).advice(form);

        assertThat(TriedImport.ofFile(folder, line, List.of("--json", option, choice))
                        .described())
                .isEqualTo("- v [] 1799402400000");
    }

    @Test
    void thePrintedCommandAppliesEdits() throws IOException {
        String edited = text("{'value':'[1]','valueAsJson':[2]}~{'key':'k','value':null}~{'value':'v'}");
        String command = TriedImport.ofFile(folder, edited, JSON).advice("jq -c '.*'");

        assertThat(TriedImport.ofFile(folder, TriedImport.shell(folder, command + " input"), JSON)
                        .described())
                .isEqualTo("- [2] [] ~ k - [] ~ - v []");
    }

    @Test
    void thePrintedCommandConvertsSecondsAndKeepsRecordsWithoutATime() throws IOException {
        String lines = text("{'value':'a','timestamp':1799402400}~{'value':'b'}~{'value':'c','timestamp':-1}");
        TriedImport tried = TriedImport.ofFile(folder, lines, JSON);
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        InputWarnings warnings = new InputWarnings(new PrintStream(err, true, UTF_8), "produce");
        new ImportWarnings(
                        warnings,
                        new ExportOrigin(),
                        1,
                        () -> new TopicLimits("t", List.of()).retention(),
                        config -> true)
                .see(tried.records().getFirst(), new RecordSource.Place("line", 1));
        String command = new TriedImport(List.of(), err.toString(UTF_8), false).advice("jq -c '.*'");

        assertThat(TriedImport.ofFile(folder, TriedImport.shell(folder, command + " input"), JSON)
                        .described())
                .isEqualTo("- a [] 1799402400000 ~ - b [] ~ - c []");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            --json-values | [{'Value':'v','Offset':1,'Key':'k','Partition':0}]
            --json-values | {'partition':0,'offset':0,'key':'k','payload':'v'}
            --json-values | {'type':'MESSAGE','message':{'partition':0,'offset':1,'timestampType':'CREATE_TIME','content':'v'}}
            --json-values | {'records':{'t-0':[{'partition':0,'offset':1,'timestampType':'CREATE_TIME','value':'dg=='}]}}
            --csv         | timestamp;partition;offset;key;value~5;0;1;k;v
            --csv         | timestamp,partitionID,offset,key,value,keySize~5,0,1,k,v,1
            """)
    void anEnvelopeBecomesAValueOnlyIfTheUserMeansThat(String option, String export) throws IOException {
        TriedImport refused = TriedImport.ofPipe(text(export), List.of(option));

        assertThat(refused.records()).isEmpty();
        assertThat(refused.said()).contains("--json reads", "--yes");
        assertThat(TriedImport.ofFile(folder, text(export), List.of(option, "--yes"))
                        .values())
                .containsIgnoringCase("\"offset\":");
    }

    private static String command(TriedImport refused) {
        return refused.advice("jq -[^']*'[^']*' FILE").replace("' FILE", "' input");
    }

    private static String text(String shorthand) {
        return shorthand.replace('\'', '"').replace('~', '\n');
    }
}
