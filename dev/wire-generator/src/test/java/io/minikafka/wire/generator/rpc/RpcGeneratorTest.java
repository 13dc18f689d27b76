package io.minikafka.wire.generator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** GeneratedMessagesTest in mini-kafka-common tests how the generated classes behave. */
final class RpcGeneratorTest {
    @TempDir
    Path specs;

    @TempDir
    Path sources;

    @BeforeEach
    void listMethods() throws IOException {
        specify("methods", "{'methods':[{'name':'getItem'},{'name':'byHand','reader':'Other.read'}]}");
        specify("types", "{'classes':[{'name':'Item','fields':[{'name':'id','type':'int32'}]}]}");
        specify("errors", "{'codes':[{'name':'GONE','code':7,'retry':'NEVER'}]}");
    }

    @Test
    void aMethodGetsItsClassesItsConstantAndItsReader() throws IOException {
        specify("GetItem", "{'name':'GetItem','result':'Item','classes':[{'name':'Request'}]}");

        generate();

        assertThat(source("GetItem"))
                .content()
                .contains("class Request implements ApiRequest<Item>", "return ApiMethod.GET_ITEM;");
        assertThat(source("ApiMethod")).content().containsSubsequence("GET_ITEM(\"getItem\")", "BY_HAND(\"byHand\")");
        assertThat(source("RequestReader"))
                .content()
                .contains("GetItem.Request.read(params)", "Other.read(method, params)");
    }

    @Test
    void aHandWrittenMethodIsDescribedButGetsNoClass() throws IOException {
        specify("ByHand", """
                {'name':'ByHand','handWritten':true,'about':['A.','B.'],'result':'Item','errors':['GONE (sold)'],'classes':[
                  {'name':'Request','fields':[{'name':'all','type':'bool'},{'name':'item','type':'Item','inline':true}]}]}""");

        generate();

        assertThat(source("ByHand")).doesNotExist();
        assertThat(Files.readString(source("ByHand").resolveSibling("openrpc.json"))
                        .replace('"', '\''))
                .containsSubsequence(
                        "'name':'byHand','description':'A.\\n\\nB.'",
                        "{'name':'id','schema':{'type':'integer','format':'int32'},'required':true}",
                        "{'name':'all','schema':{'type':'boolean','default':false}}",
                        "'errors':[{'code':7,'message':'GONE (sold)'}]");
    }

    @Test
    void anAboutTextCannotEndItsComment() throws IOException {
        specify("Item", "{'name':'Item','about':'`a<b` */','fields':[]}");

        generate();

        assertThat(source("Item")).content().contains("/** <code>a&#60;b</code> &#42;/ */");
    }

    @Test
    void aSecondRunDeletesStaleSourcesAndKeepsUnchangedOnes() throws IOException {
        specify("Item", "{'name':'Item','fields':[]}");
        generate();
        Files.setLastModifiedTime(source("ApiMethod"), FileTime.fromMillis(0));
        Files.delete(specs.resolve("Item.json"));

        generate();

        assertThat(source("Item")).doesNotExist();
        assertThat(Files.getLastModifiedTime(source("ApiMethod")).toMillis()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'int32','minimum':0 | unknown key minimum; allowed: name type",
                "'int16' | unknown type int16",
                "'string','min':0 | min needs an integer type",
                "'int32','min':2,'max':1 | min is greater than max",
                "'int32','min':1,'default':0 | default needs a value from min to max",
                "'int32','max':3000000000 | max 3000000000 does not fit the type int",
                "'string','default':1 | default 1 does not fit the type String",
                "'string','optional':'omit','default':'' | optional contradicts default",
                "'string','optional':'yes' | optional needs the value",
                "'string','omitDefault':true | omitDefault needs a default",
                "'string','transient':true | transient needs a default",
                "'string','inline':true | inline needs a class",
                "'string','with':'yes' | with needs the value true",
                "'string','check':'names' | check needs a list type",
                "'[]string','check':'sorted' | check needs one of [distinct,",
                "'[]bytes' | type needs reader and writer",
                "'int32','reader':'A.b','min':0 | reader contradicts min",
                "'int32','reader':'1 + 1' | reader needs a name of the form Class.method",
                "'Item','inline':true,'optional':'omit' | inline needs a reader if it is optional",
                "'int32','inherited':true,'writer':'A.b' | inherited contradicts writer"
            })
    void aMistakeInAFieldIsRefusedWithItsPlace(String typeAndKeys, String error) throws IOException {
        specify("Item", "{'name':'Item','fields':[{'name':'size','type':" + typeAndKeys + "}]}");

        assertThatIllegalArgumentException()
                .isThrownBy(this::generate)
                .withMessageStartingWith("Item.json, size: " + error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "Item | 'fields':[],'result':'A' | unknown key result",
                "Item | 'fields':[],'fields':[] | Duplicate field 'fields'",
                "Item | 'fields':[{'name':'a'},{'name':'a'}] | fields has a twice",
                "Item | 'fields':[],'allFailed':true | allFailed needs firstError",
                "Item | 'fields':[],'firstError':['a'] | there is no field a",
                "Item | 'fields':[{'name':'a','type':'int32'}],'constructorsWithout':[['a']] | needs a default",
                "Item | 'fields':[],'extends':'A' | extends and inherited fields need each other",
                "Item | 'fields':[{'name':'a','type':'int32'}],'factories':[{'name':'of'}] | it omits a, which has no",
                "GetItem | 'result':'A','classes':[{'name':'Request'}] | A has no specification",
                "GetItem | 'result':'Item','errors':['LOST'],'classes':[{'name':'Request'}] | not in errors.json",
                "GetItem | 'result':'Item','tag':'a','classes':[{'name':'Request'}] | tag needs one of the tags",
                "ByHand | 'handWritten':true,'classes':[{'name':'Request','constants':[]}] | unknown key constants",
                "PutItem | 'classes':[] | add it to methods.json",
                "GetItem | 'classes':[] | a method needs a class Request",
                "GetItem | 'result':'A','classes':[{'name':'Request'},{'name':'Result'}] | either a class Result"
            })
    void aMistakeInAClassIsRefusedAndNothingIsWritten(String name, String keys, String error) throws IOException {
        specify(name, "{'name':'" + name + "'," + keys + "}");

        assertThatIllegalArgumentException()
                .isThrownBy(this::generate)
                .withMessageStartingWith(name + ".json")
                .withMessageContaining(error);
        assertThat(sources).isEmptyDirectory();
    }

    private void specify(String name, String json) throws IOException {
        Files.writeString(specs.resolve(name + ".json"), json.replace('\'', '"'));
    }

    private void generate() throws IOException {
        RpcGenerator.main(specs.toString(), sources.toString());
    }

    private Path source(String name) {
        return sources.resolve("io/minikafka/common/api/" + name + ".java");
    }
}
