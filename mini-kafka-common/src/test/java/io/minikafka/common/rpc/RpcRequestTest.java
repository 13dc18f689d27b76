package io.minikafka.common.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RpcRequestTest {
    @ParameterizedTest
    @ValueSource(strings = {"7", "\"a-b\"", "-3", "123456789012345678901234567890", "\"\""})
    void theIdIsEchoedAsItCame(String id) throws IOException {
        RpcRequest request = read("{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"method\":\"m\"}");

        assertThat(json(request.id().orElseThrow())).isEqualTo(id);
    }

    @Test
    void aBodyMayBeUtf16IfItHasTheMark() {
        String text = "{\"jsonrpc\":\"2.0\",\"method\":\"m\",\"params\":{\"x\":\"é\"}}";

        RpcRequest marked = RpcRequest.readBody(Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_16)));
        MalformedRequestException unmarked = catchThrowableOfType(
                MalformedRequestException.class,
                () -> RpcRequest.readBody(Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_16LE))));

        assertThat(marked.params().string("x")).isEqualTo("é");
        assertThat(unmarked)
                .hasMessageContaining("the body is not UTF-8 in line 1; save it as UTF-8 without zero bytes");
    }

    @Test
    void aRequestWithoutIdIsANotification() {
        assertThat(read("{\"jsonrpc\":\"2.0\",\"method\":\"m\",\"params\":{}}").id())
                .isEmpty();
    }

    @Test
    void theOrderOfTheFieldsDoesNotMatter() {
        RpcRequest request =
                read("{\"params\":{\"x\":5},\"method\":\"m\",\"new\":[1,{}],\"id\":1,\"jsonrpc\":\"2.0\"}");

        assertThat(request.params().int32("x")).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nonsense | -32700 | null",
                "{ | -32700 | null",
                "{} {} | -32700 | null",
                "{\"jsonrpc\":\"2.0\",\"id\":01,\"method\":\"m\"} | -32700 | null",
                "[] | -32600 | null",
                "5 | -32600 | null",
                "null | -32600 | null",
                "{\"jsonrpc\":\"2.0\",\"id\":null,\"method\":\"m\"} | -32600 | null",
                "{\"jsonrpc\":\"2.0\",\"id\":1.5,\"method\":\"m\"} | -32600 | null",
                "{\"jsonrpc\":\"2.0\",\"id\":{},\"method\":\"m\"} | -32600 | null",
                "{\"id\":4,\"method\":\"m\"} | -32600 | 4",
                "{\"jsonrpc\":\"1.0\",\"id\":4,\"method\":\"m\"} | -32600 | 4",
                "{\"jsonrpc\":2.0,\"id\":4,\"method\":\"m\"} | -32600 | 4",
                "{\"jsonrpc\":\"2.0\",\"id\":4} | -32600 | 4",
                "{\"jsonrpc\":\"2.0\",\"id\":4,\"method\":9} | -32600 | 4"
            })
    void jsonThatIsNoRequestIsRefusedWithItsId(String text, int code, String id) throws IOException {
        MalformedRequestException e = catchThrowableOfType(MalformedRequestException.class, () -> read(text));

        assertThat(e.code().number()).isEqualTo(code);
        assertThat(json(e.id())).isEqualTo(id);
    }

    @Test
    void paramsThatAreNoObjectAreTheRequestsOwnFailure() {
        RpcRequest request = read("{\"jsonrpc\":\"2.0\",\"method\":\"m\",\"params\":[1]}");

        assertThatThrownBy(request::params)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_PARAMS))
                .hasMessage("params is a list of 1; allowed: an object");
    }

    @Test
    void theListsOfARequestTogetherHaveALimit() {
        String ones = String.join(",", Collections.nCopies(99_999, "1"));
        RpcRequest request = read("{\"jsonrpc\":\"2.0\",\"method\":\"m\",\"params\":{\"most\":[" + ones
                + "],\"last\":[1],\"tooMany\":[[1],{},\"x\"]},\"id\":7}");

        assertThat(request.params().int32s("most")).hasSize(99_999);
        assertThat(request.params().int32s("last")).hasSize(1);
        assertThatThrownBy(() -> request.params().strings("tooMany"))
                .hasMessage("params.tooMany is a list of 3; allowed: 100000 elements in all lists of one request");
        assertThat(request.id()).isPresent();
    }

    @Test
    void deepJsonIsRefusedBeforeTheStackFeelsIt() {
        String deep = "{\"a\":".repeat(100_000);

        MalformedRequestException e = catchThrowableOfType(MalformedRequestException.class, () -> read(deep));

        assertThat(e.code()).isEqualTo(ErrorCode.PARSE_ERROR);
    }

    @Test
    void moreValuesThanAnyMessageHasAreRefused() {
        String many = "{" + "\"a\":0,".repeat(Json.MAX_VALUES) + "\"a\":0}";

        MalformedRequestException e = catchThrowableOfType(MalformedRequestException.class, () -> read(many));

        assertThat(e).hasMessageContaining("more than 1000000 JSON values");
    }

    @Test
    void textInAnotherEncodingIsNotJson() {
        byte[] utf16 = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"m\"}".getBytes(StandardCharsets.UTF_16BE);
        byte[] invalidUtf8 = {'{', '"', (byte) 0xff, '"', ':', '1', '}'};

        for (byte[] bytes : new byte[][] {utf16, invalidUtf8}) {
            MalformedRequestException e = catchThrowableOfType(MalformedRequestException.class, () -> read(bytes));
            assertThat(e.code()).isEqualTo(ErrorCode.PARSE_ERROR);
        }
    }

    private static RpcRequest read(String text) {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    private static RpcRequest read(byte[] bytes) {
        try (Frame frame = new Frame(Unpooled.copiedBuffer(bytes), bytes.length)) {
            return RpcRequest.read(frame);
        }
    }

    private static String json(RpcId id) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Json.write(out, id);
        return out.toString(StandardCharsets.UTF_8);
    }
}
