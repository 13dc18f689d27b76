package io.minikafka.it.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.doubles.RawHttp.Response;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real ACLs, and the subjects of all name strategies. A user {@code w-T} may write to the topic T, and {@code r-T} may read it. */
@Timeout(120)
final class SubjectPermissionsTest {
    private static final List<String> TOPICS = List.of("pay", "pay-eu", "my", "shop");
    private static final String ROOT = "root";

    @TempDir
    static Path data;

    private static Broker broker;

    @BeforeAll
    static void start() throws IOException {
        String users = Stream.concat(
                        Stream.of(ROOT, "ci", "owner", "barred", "wide"),
                        TOPICS.stream().flatMap(topic -> Stream.of("w-" + topic, "r-" + topic)))
                .map(user -> " user_" + user + "=\"secret\"")
                .collect(Collectors.joining());
        broker = TestBroker.start(
                data,
                "listeners=SASL_PLAINTEXT://127.0.0.1:0",
                "inter.broker.listener.name=SASL_PLAINTEXT",
                "authorization=acl",
                "super.users=User:root",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config="
                        + "org.apache.kafka.common.security.plain.PlainLoginModule required" + users + ";");
        for (String topic : TOPICS) {
            acl("allow", "w-" + topic, "write", topic);
            acl("allow", "r-" + topic, "read", topic);
        }
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static Response call(String user, String method, String path, String body) throws IOException {
        String login = Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8));
        try (RawHttp http = new RawHttp(broker.address())) {
            http.send(http.head(
                            method,
                            path,
                            "Authorization: Basic " + login,
                            "Content-Type: application/json",
                            "Content-Length: " + body.length())
                    + "\r\n" + body);
            return http.read();
        }
    }

    private static JsonNode rpc(String user, String method, String params) throws IOException {
        String request = "{jsonrpc:'2.0',id:1,method:'" + method + "',params:" + params + "}";
        return call(user, "POST", "/rpc", RawClient.JSON.readTree(request).toString())
                .json();
    }

    private static void acl(String permission, String user, String operation, String topic) throws IOException {
        String acl =
                "{type:'topic',pattern:'literal',name:'%s',principal:'User:%s',host:'*',operation:'%s',permission:'%s'}"
                        .formatted(topic, user, operation, permission);
        assertThat(rpc(ROOT, "createAcls", "{acls:[" + acl + "]}").toString()).doesNotContain("\"error\"");
    }

    private static String encoded(String subject) {
        return URLEncoder.encode(subject, UTF_8).replace("+", "%20");
    }

    private static Response get(String user, String path) throws IOException {
        return call(user, "GET", path, "");
    }

    /** @param text with ' for " */
    private static Response register(String user, String subject, String type, String text, String... referenced)
            throws IOException {
        ObjectNode body =
                RawClient.JSON.createObjectNode().put("schemaType", type).put("schema", text.replace('\'', '"'));
        for (String name : referenced) {
            body.withArray("references")
                    .addObject()
                    .put("name", name)
                    .put("subject", name)
                    .put("version", 1);
        }
        return call(user, "POST", "/subjects/" + encoded(subject) + "/versions", body.toString());
    }

    private static Response avro(String user, String subject, String name, String fields, String... referenced)
            throws IOException {
        return register(
                user, subject, "AVRO", "{'type':'record','name':'" + name + "','fields':[" + fields + "]}", referenced);
    }

    private static Response proto(String user, String subject, String text, String... referenced) throws IOException {
        return register(user, subject, "PROTOBUF", "syntax = 'proto3'; " + text, referenced);
    }

    private static int idOf(Response response) throws IOException {
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        return response.json().get("id").asInt();
    }

    private static void assertRefused(Response response, String... words) throws IOException {
        assertThat(response.status()).as(response.body()).isEqualTo(403);
        assertThat(response.json().get("message").asText()).contains("has no permission");
        for (String word : words) {
            assertThat(response.json().get("message").asText()).contains(word);
        }
    }

    /** @param payload a valid one of the schema */
    private static void assertOnlyReader(String reader, String subject, int id, byte... payload) throws IOException {
        byte[] value = ByteBuffer.allocate(5 + payload.length)
                .put((byte) 0)
                .putInt(id)
                .put(payload)
                .array();
        String records = "{records:[{value:{base64:'" + Base64.getEncoder().encodeToString(value) + "'}}]}";
        for (String topic : TOPICS) {
            String user = "r-" + topic;
            boolean may = user.equals(reader);
            for (String path : List.of("/schemas/ids/" + id, "/subjects/" + encoded(subject) + "/versions/1")) {
                assertThat(get(user, path).status()).as(user + " " + path).isEqualTo(may ? 200 : 403);
            }
            for (String path : List.of("/subjects", "/schemas")) {
                assertThat(get(user, path).body().contains('"' + subject + '"'))
                        .as(user + " " + path)
                        .isEqualTo(may);
            }
            assertThat(rpc(user, "decodeRecords", records).toString().contains("\"json\""))
                    .as(user + " decodes")
                    .isEqualTo(may);
        }
    }

    @Test
    void theTopicBeforeTheLastHyphenOwnsASubject() throws IOException {
        assertRefused(avro("w-pay", "pay-eu-com.acme.Tax", "com.acme.Tax", ""), "topic pay-eu");
        assertRefused(avro("r-pay", "pay-com.acme.Salary", "com.acme.Salary", ""), "write topic pay");

        assertOnlyReader(
                "r-pay", "pay-com.acme.Salary", idOf(avro("w-pay", "pay-com.acme.Salary", "com.acme.Salary", "")));
        assertOnlyReader(
                "r-pay-eu", "pay-eu-com.acme.Tax", idOf(avro("w-pay-eu", "pay-eu-com.acme.Tax", "com.acme.Tax", "")));
        assertRefused(avro("w-shop", "shop-value", "Spy", "", "pay-com.acme.Salary"), "describe topic pay");
    }

    @Test
    void aTitleWithAHyphenTakesBothTopicsToRegisterAndIsReadWithItsOwn() throws IOException {
        String schema = "{'type':'object','properties':{'title':{}},'title':'eu-bonus'}";
        assertRefused(register("w-pay", "pay-eu-bonus", "JSON", schema), "topic pay-eu");
        assertRefused(register("w-pay-eu", "pay-eu-bonus", "JSON", schema), "write topic pay");

        assertOnlyReader(
                "r-pay", "pay-eu-bonus", idOf(register(ROOT, "pay-eu-bonus", "JSON", schema)), "{}".getBytes(UTF_8));
        assertOnlyReader(
                "r-pay",
                "pay-Pay slip",
                idOf(register("w-pay", "pay-Pay slip", "JSON", "{'title':'Pay slip'}")),
                "{}".getBytes(UTF_8));
    }

    @Test
    void aRecordWithTheNameProtoIsNoImport() throws IOException {
        String message = "package b; message proto {}";
        assertRefused(proto("w-shop", "pay-b.proto", message), "write topic pay");

        assertOnlyReader("r-pay", "pay-a.proto", idOf(avro("w-pay", "pay-a.proto", "a.proto", "")));
        assertOnlyReader("r-pay", "pay-b.proto", idOf(proto("w-pay", "pay-b.proto", message)), (byte) 0);
    }

    @Test
    void anAclWithTheNameOfTheSubjectStillDecidesAboutChangesAndAllowsReads() throws IOException {
        acl("allow", "ci", "write", "pay-Old");
        acl("deny", "w-pay", "write", "pay-Old");

        int id = idOf(avro("ci", "pay-Old", "Old", ""));

        assertThat(get("ci", "/schemas/ids/" + id).status()).isEqualTo(200);
        acl("allow", "wide", "describe", "*");
        acl("deny", "wide", "describe", "pay");
        assertRefused(get("wide", "/schemas/ids/" + id));
        assertRefused(avro("w-pay", "pay-Old", "Old", "{'name':'a','type':'int','default':0}"), "write topic pay-Old");
    }

    @Test
    void aSubjectThatDoesNotEndWithItsRecordNameIsReadByAllAndChangedWithItsOwnName() throws IOException {
        acl("allow", "owner", "write", "common-address");
        assertThat(get("r-shop", "/subjects/common-address/versions").status()).isEqualTo(404);
        assertRefused(avro("w-shop", "common-address", "acme.Address", ""), "write topic common-address");
        assertRefused(avro("w-shop", "pay-acme.Taken", "Other", ""), "write topic pay-acme.Taken");

        idOf(avro("owner", "common-address", "acme.Address", ""));
        idOf(proto(ROOT, "common-Phone", "package acme; message Phone {}"));
        idOf(proto(ROOT, "common-fax", "message Fax {} // message fax {"));
        idOf(register(ROOT, "common-mail", "JSON", "{'title':'Mail'}"));

        for (String subject : List.of("common-address", "common-Phone", "common-fax", "common-mail")) {
            idOf(get("r-shop", "/subjects/" + subject + "/versions/1"));
        }
        idOf(avro("w-my", "my-value", "User", "{'name':'at','type':'acme.Address'}", "common-address"));
        assertThat(rpc("w-my", "encodeRecords", "{subject:'common-address',values:['{}']}")
                        .toString())
                .doesNotContain("\"error\"");
        assertRefused(
                avro("w-shop", "common-address", "acme.Address", "{'name':'a','type':'int','default':0}"),
                "write topic common-address");
    }

    @Test
    void eachSpellingOfARecordNameIsRecognized() throws IOException {
        String avro = "{'fields':[],'name':'Bonus','type':'record','namespace':'com.acme'}";
        String proto =
                "/* package old; */ option go_package = 'a//b'; package com.acme; message A { message /**/ B {} }";

        assertOnlyReader("r-pay", "pay-com.acme.Bonus", idOf(register("w-pay", "pay-com.acme.Bonus", "AVRO", avro)));
        assertOnlyReader("r-pay", "pay-com.acme.A.B", idOf(proto("w-pay", "pay-com.acme.A.B", proto)), (byte) 0);
    }

    @Test
    void aPackageMayHaveBlanksOrAnImportedHyphen() throws IOException {
        String spaced = "package com . acme\n.hr; message Spaced {}";
        importProto("pay-my-shop.H", 690, "package my-shop; message H {}");

        assertOnlyReader("r-pay", "pay-my-shop.H", 690, (byte) 0);
        assertOnlyReader(
                "r-pay", "pay-com.acme.hr.Spaced", idOf(proto("w-pay", "pay-com.acme.hr.Spaced", spaced)), (byte) 0);
    }

    @Test
    void anImportedDescriptorBelongsToTheTopicInItsSubject() throws IOException {
        importProto("pay-D", 700, "IgMKAUQ="); // message D {}
        importProto("pay-b.F.proto", 702, "EgFiIgwKAUYaBwoFcHJvdG8="); // package b; message F { message proto {} }
        importProto("common-street", 703, "IggKBlN0cmVldA=="); // message Street {}

        assertOnlyReader("r-pay", "pay-D", 700, (byte) 0);
        assertOnlyReader("r-pay", "pay-b.F.proto", 702, (byte) 0);
        idOf(get("r-shop", "/subjects/common-street/versions/1"));
    }

    @Test
    void aNameWithAHyphenIsImportedAsTextButNotAsADescriptor() throws IOException {
        String descriptor = "EgdteS1zaG9wIgMKAUU="; // package my-shop; message E {}
        String params = "{subject:'pay-my-shop.E',schemaType:'PROTOBUF',schema:'" + descriptor
                + "',id:710,version:1,import:true}";
        assertThat(rpc(ROOT, "registerSchema", params).toString()).contains("INVALID_SCHEMA", "has a hyphen");

        importProto("pay-my-slip", 711, "message my-slip {}");

        idOf(get("r-pay", "/schemas/ids/711"));
        assertRefused(get("r-shop", "/schemas/ids/711"));
    }

    private static void importProto(String subject, int id, String text) throws IOException {
        String params = "{subject:'%s',schemaType:'PROTOBUF',schema:'%s',id:%d,version:1,import:true}"
                .formatted(subject, text, id);
        assertThat(rpc(ROOT, "registerSchema", params).toString()).contains("\"id\":" + id);
    }

    @Test
    void aVersionWithARenamedRecordStaysWithTheTopicOfTheOtherVersions() throws IOException {
        String subject = "pay-com.acme.Wage";
        idOf(avro("w-pay", subject, "com.acme.Wage", ""));
        assertThat(call(ROOT, "PUT", "/config/" + subject, "{\"compatibility\":\"NONE\"}")
                        .status())
                .isEqualTo(200);
        int id = idOf(avro(ROOT, subject, "com.acme.Renamed", "{'name':'secret','type':'int'}"));

        assertOnlyReader("r-pay", subject, id, (byte) 2);
        for (String schema : List.of("id:" + id, "subject:'" + subject + "'", "subject:'" + subject + "',version:9")) {
            String params = "{" + schema + ",values:['{}']}";
            assertThat(rpc("r-shop", "encodeRecords", params).toString()).contains("has no permission");
            assertThat(rpc("r-pay", "encodeRecords", params).toString()).containsAnyOf("secret", "has no version 9");
        }
    }

    @Test
    void aProducerRegistersImportsAndItsConsumerReadsThem() throws IOException {
        List<String> files = List.of("acme/my-common.proto", "my-common.proto", "my-company/common.proto");
        for (int i = 0; i < files.size(); i++) {
            String file = files.get(i);
            assertRefused(proto("r-pay", file, "message C" + i + " {}"), "write topic " + file);

            idOf(proto("w-pay", file, "message C" + i + " {}"));
            int id = idOf(
                    proto("w-pay", "pay-M" + i, "import '%s'; message M%d { C%d c = 1; }".formatted(file, i, i), file));

            assertThat(get("r-pay", "/subjects/" + encoded(file) + "/versions/1")
                            .status())
                    .isEqualTo(200);
            assertOnlyReader("r-pay", "pay-M" + i, id, (byte) 0);
        }
    }

    @Test
    void anyProducerMayOnlyAddToASharedSubject() throws IOException {
        String file = "acme/money.proto";
        idOf(proto("w-pay", file, "message Money { int32 cents = 1; }"));
        idOf(proto("w-shop", "shop-Own", "message Own {}"));
        assertThat(call(ROOT, "PUT", "/config/" + encoded(file), "{\"compatibility\":\"NONE\"}")
                        .status())
                .isEqualTo(200);

        assertRefused(
                proto("w-shop", file, "message Money { string cents = 1; }"), "cannot read", "write topic " + file);
        assertRefused(proto("w-shop", file, "message Money {}"), "lacks the field int32 cents = 1 of Money");
        assertRefused(proto("w-shop", file, "message Money { bool cents = 1; }"), "lacks the field");
        assertRefused(
                proto("w-shop", file, "import 'shop-Own'; message Money { int32 cents = 1; }", "shop-Own"),
                "refers to shop-Own");
        assertRefused(call("w-pay", "DELETE", "/subjects/" + encoded(file), ""), "delete topic " + file);
        assertRefused(call("w-pay", "DELETE", "/config/" + encoded(file), ""), "alter configs of topic " + file);
        assertRefused(call("w-pay", "PUT", "/mode/" + encoded(file) + "?force=true", "{\"mode\":\"IMPORT\"}"));
        idOf(proto("w-shop", file, "message Money { int32 cents = 1; string currency = 2; }"));

        acl("allow", "owner", "write", file);
        idOf(proto("owner", file, "message Money {}"));
        assertThat(call(ROOT, "PUT", "/mode/" + encoded(file) + "?force=true", "{\"mode\":\"IMPORT\"}")
                        .status())
                .isEqualTo(200);
        assertRefused(call(
                "w-pay",
                "POST",
                "/subjects/" + encoded(file) + "/versions",
                "{\"id\":900,\"schema\":\"\\\"int\\\"\"}"));
    }

    @Test
    void aSubjectWithTheNameOfARecordKeepsItsFieldsAndObeysAProhibition() throws IOException {
        String name = "com.acme.Order";
        String note = "{'name':'note','type':'string','default':''}";
        acl("allow", "barred", "write", "shop");
        acl("deny", "barred", "write", name);

        assertRefused(avro("barred", name, name, note), "write topic " + name);
        idOf(avro("w-shop", name, name, note));
        assertRefused(avro("w-pay", name, name, ""), "lacks the field note of type string of " + name);
        int id = idOf(avro("w-pay", name, name, note + ",{'name':'count','type':'int','default':0}"));

        assertThat(get("r-shop", "/schemas/ids/" + id).status()).isEqualTo(200);
    }

    @Test
    void aSubjectWithoutAclsIsNotOpenWhileItsTopicHasSome(@TempDir Path otherData) throws IOException {
        try (Broker open = TestBroker.start(otherData, "authorization=acl", "allow.everyone.if.no.acl.found=true");
                RawHttp http = new RawHttp(open.address())) {
            http.rpc(
                    "createAcls",
                    "{acls:[{type:'topic',pattern:'literal',name:'pay',principal:'User:ann',host:'*',operation:'all',permission:'allow'}]}");
            String schema = "{\"schema\":\"\\\"int\\\"\"}";

            idOf(http.post("/subjects/shop-int/versions", "application/json", schema));
            assertRefused(http.post("/subjects/pay-int/versions", "application/json", schema), "topic pay");
        }
    }
}
