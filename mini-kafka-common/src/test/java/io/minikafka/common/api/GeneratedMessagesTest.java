package io.minikafka.common.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.common.schema.SchemaOption;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows the effect of the keys of a specification, with messages that use them. */
final class GeneratedMessagesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "LIST_TRANSACTIONS | {} | {'openForMs':-1}",
                "DESCRIBE_CLUSTER | {'quorum':false} | {}",
                "METADATA | {'topics':null} | {'autoCreate':false}",
                "API_VERSIONS | {} | {'client':{'name':null,'version':null}}",
                "API_VERSIONS | {'client':{'name':'a'}} | {'client':{'name':'a','version':null}}",
                "INIT_PRODUCER_ID | {'transactionTimeoutMs':5} | {}",
                "DESCRIBE_CONFIGS | {'view':'allBrokers'} | {'topics':[],'broker':false,'view':'allBrokers'}",
                "ALTER_SUBJECTS | {'normalize':true,'force':true} | {'force':true,'normalize':true}",
                "ABORT_TRANSACTION | {'producerId':7,'topic':'a','partition':0} | {'topic':'a','partition':0,'producerId':7}",
                "AUTHENTICATE | {'user':'a','password':'b'} | {'mechanism':'PLAIN','data':'AGEAYg=='}",
                "DELETE_GROUPS | {'groups':['b','a','b']} | {'groups':['b','a']}"
            })
    void paramsAreWrittenInTheirSpecifiedForm(ApiMethod method, String params, String written) {
        assertThat(Json.text(read(method, params))).isEqualTo(written.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "FIND_COORDINATOR | {} | params.keyType is missing or null; allowed: a string",
                "REMOVE_BROKER | {'brokerId':-1} | params.brokerId is -1; allowed: an integer from 0 to 2147483647",
                "DESCRIBE_CONFIGS | {'view':'all'} | params.view is",
                "LIST_SCHEMAS | {'version':1} | params.subject is missing or null",
                "END_TXN | {} | params.committed is missing or null",
                "DELETE_TOPICS | {'topics':['a'],'validate':['b']} | params.validate is a list of 1; allowed: none"
            })
    void theFirstInvalidFieldIsNamed(ApiMethod method, String params, String error) {
        assertThatThrownBy(() -> read(method, params))
                .isInstanceOf(BrokerException.class)
                .hasMessageStartingWith(error);
    }

    @Test
    void transientFieldsAndValuesBelowAnOmittedMinimumAreNotSent() {
        var partition = new OffsetCommit.Partition(new TopicPartition("a", 0), Optional.empty(), 7, -5, "");

        String sent = Json.text(new OffsetCommit.Request("g", "m", 1, Optional.of("i"), List.of(partition)));

        assertThat(sent).contains("\"offset\":7").doesNotContain("leaderEpoch", "instanceId");
    }

    @Test
    void aFactorySetsItsFieldsAndUsesTheOtherDefaults() {
        assertThat(Json.text(DeleteSchemas.Request.validating("a", 2, SchemaOption.PERMANENT)))
                .isEqualTo("{\"permanent\":true,\"validate\":\"a\",\"version\":2}");
        assertThat(Json.text(DescribeConfigs.Request.ofConfiguredGroups()))
                .isEqualTo("{\"topics\":[],\"broker\":false,\"configuredGroups\":true}");
    }

    @Test
    void theValueOfAPasswordIsNotSent() {
        var entry = new DescribeConfigs.Entry("ssl.key.password", "hunter2", "", "file", true, "password", "");

        assertThat(Json.text(entry))
                .contains("\"value\":\"\",\"sensitive\":true")
                .doesNotContain("hunter2");
    }

    @Test
    void theErrorsOfAllListsCount() {
        var done = List.of(new NamedOutcome("a", Optional.empty()));
        var failed = List.of(new NamedOutcome("b", Optional.of(new RpcError(ErrorCode.INVALID_PARAMS, "no"))));

        assertThat(new AlterConfigs.Result(done, done, failed).firstError()).contains(ErrorCode.INVALID_PARAMS);
        assertThat(new AlterConfigs.Result(failed, done).allFailed()).isFalse();
        assertThat(new AlterConfigs.Result(List.of(), failed).allFailed()).isTrue();
    }

    private static ApiRequest<?> read(ApiMethod method, String params) {
        byte[] json = params.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return method.readRequest(Json.readObject("params", new ByteArrayInputStream(json)));
    }
}
