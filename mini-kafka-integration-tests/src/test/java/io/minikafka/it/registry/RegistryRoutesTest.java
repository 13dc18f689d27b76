package io.minikafka.it.registry;

import static io.minikafka.it.registry.RegistryScript.TYPE;
import static io.minikafka.it.registry.RegistryScript.assertError;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.doubles.RawHttp.Response;
import io.minikafka.it.TestBroker;
import io.netty.util.LeakPresenceDetector;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The REST API of the schema registry on one broker, as the clients of Confluent's registry use it. */
@Timeout(60)
final class RegistryRoutesTest {
    private static final String INT = "{\"schema\":\"\\\"int\\\"\"}";

    @TempDir
    Path folder;

    private Broker broker;

    private RegistryScript start(String... settings) throws IOException {
        broker = TestBroker.start(folder, settings);
        return new RegistryScript(broker.address());
    }

    @AfterEach
    void nothingLeaks() {
        broker.close();
        LeakPresenceDetector.check();
    }

    @Test
    void schemasAreRegisteredFoundAndListed() throws IOException {
        RegistryScript registry = start();

        registry.run("""
                GET /subjects => []
                GET /schemas/ids/1 => !40403
                POST /subjects/a {$INT} => !40401
                POST /subjects/a/versions?normalize=False {$INT} => {id:1,version:1,schema:null,subject:null}
                POST /subjects/a/versions?normalize=True {$INT} => {id:1,version:1}
                POST /subjects/a/versions/ {$LONG,schemaType:'AVRO',references:null,id:-1,version:0} => {id:2,version:2}
                POST /subjects/b/versions {$LONG,forwardTo:7} => !42210
                POST /subjects/b/versions {$LONG} => {id:2,version:1}
                POST /subjects/b/versions {$INT} => !409
                POST /subjects/a {$INT} => {subject:'a',version:1,id:1,schemaType:'AVRO',$INT,references:null}
                POST /subjects/a {$DOUBLE} => !40403
                GET /subjects/a/versions/latest => {subject:'a',version:2,id:2,$LONG}
                GET /subjects/a/versions/-1/schema => 'long'
                GET /subjects/a/versions/3 => !40402
                GET /subjects/c/versions/1 => !40401
                GET /subjects/c/versions => !40401
                GET /schemas/ids/1?fetchMaxId=false&subject=other => {id:1,$INT}
                GET /schemas/ids/1/schema => 'int'
                GET /schemas/ids/2/subjects => ['a','b']
                GET /schemas/ids/2/versions => [{subject:'a',version:2},{subject:'b',version:1}]
                GET /schemas/ids/3/versions => !40403
                GET /subjects/a/versions => [1,2]
                GET /subjects/?subjectPrefix=:*:&limit=-1 => ['a','b']
                GET /subjects?subjectPrefix=b => ['b']
                GET /subjects?offset=1&limit=1 => ['b']
                GET /schemas?limit=2 => [{subject:'a',version:1,$INT},{subject:'a',version:2,$LONG}]
                GET /schemas?latestOnly=true => [{subject:'a',version:2},{subject:'b',version:1}]
                GET /schemas/guids/00000000-0000-0000-0000-000000000000 => !40403
                """);

        String guid = registry.send("POST", "/subjects/a/versions", TYPE, INT)
                .json()
                .get("guid")
                .asText();
        registry.run("GET /schemas/guids/" + guid + " => {id:1,$INT}");
        registry.run("GET /schemas/guids/" + guid + "/ids => [{context:'.',id:1}]");
    }

    @Test
    void aCheckChangesNothing() throws IOException {
        start().run("""
                POST /compatibility/subjects/a/versions/latest {$INT} => {is_compatible:true}
                POST /compatibility/subjects/a/versions/?verbose=true {$INT} => {is_compatible:true,messages:[]}
                POST /subjects/a/versions {$INT} => {id:1}
                POST /subjects/a/versions {$DOUBLE} => {id:2}
                POST /compatibility/subjects/a/versions/1 {$LONG} => {is_compatible:true}
                POST /compatibility/subjects/a/versions {$LONG,version:1} => {is_compatible:false,messages:null}
                POST /compatibility/subjects/a/versions/9 {$LONG} => !40402
                POST /compatibility/subjects/a/versions/1 {schema:'{'} => !42201
                GET /subjects/a/versions => [1,2]
                """);
    }

    @Test
    void aSoftDeleteComesBeforeAHardOne() throws IOException {
        start().run("""
                DELETE /subjects/a => !40401
                POST /subjects/a/versions {$INT} => {version:1}
                POST /subjects/a/versions {$LONG} => {version:2}
                DELETE /subjects/a/versions/2?permanent=true => !40407
                DELETE /subjects/a/versions/latest => 2
                DELETE /subjects/a/versions/2 => !40406
                GET /subjects/a/versions => [1]
                GET /subjects/a/versions?deleted=true => [1,2]
                GET /subjects/a/versions?deletedOnly=true => [2]
                GET /subjects/a/versions/2 => !40402
                GET /subjects/a/versions/2?deleted=true => {id:2,deleted:true}
                POST /subjects/a?deleted=true {$LONG} => {version:2}
                GET /schemas/ids/2 => {$LONG}
                GET /subjects?deletedOnly=true => []
                DELETE /subjects/a/versions/2?permanent=true => 2
                DELETE /subjects/a/versions/2?permanent=true => !40402
                DELETE /subjects/a?permanent=true => !40405
                DELETE /subjects/a => [1]
                DELETE /subjects/a => !40404
                GET /subjects/a/versions/latest => !40401
                GET /subjects => []
                GET /subjects?deleted=true => ['a']
                DELETE /subjects/a?permanent=true => [1]
                GET /subjects?deleted=true => []
                """);
    }

    @Test
    void referencesKeepTheirVersions() throws IOException {
        start().run("""
                POST /subjects/e/versions {schema:'{"type":"enum","name":"E","symbols":["A"]}'} => {id:1}
                POST /subjects/a/versions {schema:'["E"]',references:[{name:'E',subject:'e',version:-1}]} => {id:2}
                POST /subjects/b/versions {schema:'["E"]',references:[{name:'E',subject:'e',version:1}]} => {id:2}
                POST /subjects/c/versions {schema:'["E"]',references:[{name:'E',subject:'x',version:1}]} => !42201
                GET /schemas/ids/2 => {references:[{name:'E',subject:'e',version:1}]}
                GET /subjects/e/versions/1/referencedby => [2]
                GET /subjects/a/versions/latest/referencedby => []
                GET /subjects/e/versions/2/referencedby => !40402
                DELETE /subjects/e => !42206
                """);
    }

    @Test
    void aSubjectHasSettingsOnlyWhenSomebodySetsThem() throws IOException {
        start().run("""
                GET /config => {compatibilityLevel:'BACKWARD'}
                GET /config/a => !40408
                DELETE /config/a => !40408
                PUT /config/ {compatibility:'full'} => {compatibility:'FULL'}
                GET /config/a?defaultToGlobal=true => {compatibilityLevel:'FULL'}
                PUT /config/a {compatibility:'NONE',alias:'',defaultRuleSet:null} => {compatibility:'NONE'}
                GET /config/a => {compatibilityLevel:'NONE'}
                DELETE /config/a => {compatibilityLevel:'NONE',compatibility:'NONE'}
                DELETE /config => {compatibilityLevel:'FULL'}
                DELETE /config => {compatibilityLevel:'BACKWARD'}
                PUT /config {compatibility:'SOME'} => !42203
                PUT /config {} => !42203
                GET /mode => {mode:'READWRITE'}
                GET /mode/a => !40409
                PUT /mode/a {mode:'WRITE'} => !42204
                POST /subjects/a/versions {$INT,id:7} => !42205
                POST /subjects/a/versions {$INT} => {id:1}
                PUT /mode/a {mode:'READONLY'} => {mode:'READONLY'}
                POST /subjects/a/versions {$LONG} => !42205
                PUT /mode/a {mode:'IMPORT'} => !42205
                PUT /mode/a?force=true {mode:'IMPORT'} => {mode:'IMPORT'}
                POST /subjects/a/versions {$LONG,id:70,version:7} => {id:70,version:7}
                DELETE /mode/a => {mode:'IMPORT'}
                GET /mode/a?defaultToGlobal=true => {mode:'READWRITE'}
                """);
    }

    @Test
    void protobufComesAsTextOrAsDescriptorOnEachRoute() throws IOException {
        RegistryScript registry = start();
        String text = "syntax = \"proto3\";\n// 😀\nmessage A { int32 a = 1; }\n";
        registry.send("POST", "/subjects/a/versions", TYPE, protobuf(text));

        String descriptor = registry.send("GET", "/schemas/ids/1/schema?format=serialized", "", "")
                .body();

        assertThat(Base64.getDecoder().decode(descriptor)).asString().contains("default", "proto3");
        assertThat(registry.send("GET", "/schemas/ids/1/schema", "", "").body()).isEqualTo(text);
        registry.run("""
                GET /schemas/ids/1?format=serialized => {schemaType:'PROTOBUF',schema:'#'}
                GET /subjects/a/versions/latest?format=serialized => {schema:'#'}
                GET /schemas?format=serialized => [{schema:'#'}]
                POST /subjects/a?format=serialized {schemaType:'PROTOBUF',schema:'#'} => {id:1,schema:'#'}
                POST /subjects/a/versions?format=serialized {schemaType:'PROTOBUF',schema:'#'} => {id:1,schema:null}
                """.replace("#", descriptor));
    }

    private static String protobuf(String text) throws IOException {
        return RawClient.JSON.writeValueAsString(Map.of("schemaType", "PROTOBUF", "schema", text));
    }

    @Test
    void largeSchemasPassUpToTheirBound() throws IOException {
        RegistryScript registry = start();
        String schema = "{\"type\":\"int\",\"doc\":\"" + "x".repeat(1_000_000) + "\"}";

        registry.run("POST /subjects/a/versions {schema:'" + schema + "'} => {id:1}");
        Response larger = registry.send("POST", "/subjects/a/versions", TYPE, protobuf("// " + "x".repeat(1_100_000)));

        assertError(larger, 42209, larger.body());
        assertThat(registry.send("GET", "/schemas/ids/1/schema", "", "").body()).isEqualTo(schema);
        try (RawHttp http = new RawHttp(broker.address())) {
            Response unread = http.exchange("POST", "/subjects/a", "Content-Type: " + TYPE, "Content-Length: 5000000");
            assertError(unread, 413, unread.body());
        }
    }

    @Test
    void aPathIsSplitBeforeItIsDecoded() throws IOException {
        start().run("""
                POST /subjects/google%2Ftype%2Fa.proto/versions {$INT} => {id:1}
                POST /subjects/a+b%20%C3%A4%252F/versions {$INT} => {id:1}
                GET /subjects => ['a+b ä%2F','google/type/a.proto']
                GET /subjects/google%2Ftype%2Fa.proto/versions/1 => {subject:'google/type/a.proto'}
                GET /subjects/google/type/a.proto/versions/1 => !404
                POST /subjects/a%0Ab/versions {$INT} => !42208
                GET /subjects/%zz/versions => !400
                GET /subjects/%ff/versions => !400
                GET /subjects//versions => !404
                """);
    }

    @Test
    void eachErrorHasTheRegistrysForm() throws IOException {
        RegistryScript registry = start();

        registry.run("""
                GET /associations/resources/-/orders?resourceType=topic => !404
                POST /associations {} => !404
                PUT /subjects/a {} => !405
                DELETE /schemas/types => !405
                GET /subjects/a/versions/0 => !42202
                DELETE /subjects/a/versions/-2 => !42202
                GET /subjects/a/versions/2147483648 => !42202
                GET /schemas/ids/one => !40403
                GET /subjects?deleted=perhaps => !400
                GET /subjects?limit=many => !400
                GET /subjects?subjectPrefix=%zz => !400
                POST /subjects/a/versions => !400
                POST /subjects/a/versions [] => !400
                POST /subjects/a/versions {} => !42201
                POST /subjects/a/versions {schema:''} => !42201
                POST /subjects/a/versions {schema:{type:'int'}} => !42201
                POST /subjects/a/versions {$INT,schemaType:'XML'} => !42201
                POST /subjects/a/versions {$INT,id:'7'} => !42201
                POST /subjects/a/versions {$INT,references:[{name:'a'}]} => !42201
                POST /subjects/a/versions {$INT,ruleSet:{domainRules:[{type:'ENCRYPT'}]}} => !42210
                POST /subjects/a/versions {$INT,metadata:{properties:{owner:'ann'}}} => !42210
                PUT /config {compatibility:'NONE',defaultRuleSet:{domainRules:[{}]}} => !42210
                GET /subjects => []
                POST /subjects/a/versions {$INT,ruleSet:{domainRules:[]},metadata:{tags:{},sensitive:null}} => {id:1}
                """);

        assertThat(registry.send("PUT", "/subjects/a", "", "").header("Allow")).isEqualTo("POST, DELETE");
    }

    @Test
    void theRootIsTheRegistrysOnlyForItsClients() throws IOException {
        RegistryScript browser = start();

        new RegistryScript(broker.address(), "Accept: " + TYPE + ", application/json").run("""
                GET / => {}
                GET /contexts => ['.']
                GET /schemas/types => ['AVRO','JSON','PROTOBUF']
                """);

        assertThat(browser.send("GET", "/", "", "").body()).contains("<html");
    }

    @Test
    void pagesOfOtherSitesAreRefusedWithEachType() throws IOException {
        RegistryScript registry = start();
        List<String> types = List.of(
                TYPE,
                "application/vnd.schemaregistry+json",
                "Application/JSON; charset=utf-8",
                "application/octet-stream");

        for (String header :
                List.of("Origin: http://other.example", "Host: other.example", "Sec-Fetch-Site: cross-site")) {
            RegistryScript page = new RegistryScript(broker.address(), header);
            page.run("GET /subjects => !40301\nDELETE /config => !40301\nOPTIONS /config => !40301");
            for (String type : types) {
                assertError(page.send("POST", "/subjects/a/versions", type, INT), 40301, header + " with " + type);
            }
        }
        for (String type : List.of("", "text/plain", "application/x-www-form-urlencoded", "multipart/form-data")) {
            assertError(registry.send("POST", "/subjects/a/versions", type, INT), 415, type);
        }

        registry.run("GET /subjects => []");
        for (String type : types) {
            assertThat(registry.send("POST", "/subjects/a/versions", type, INT).status())
                    .isEqualTo(200);
        }
    }

    @Test
    void usersLogInWithAPasswordOrAToken() throws IOException {
        start("authentication=required", "authorization=acl", "admin.password=a password for tests");
        String token;
        try (RawClient client = new RawClient(broker.address())) {
            client.call("authenticate", "{user:'admin',password:'a password for tests'}")
                    .result();
            client.call("createUser", "{name:'ann'}").result();
            client.call("createAcls", "{acls:[{type:'topic',name:'orders',principal:'User:ann',operation:'read'}]}")
                    .result();
            JsonNode created = client.call("createToken", "{user:'ann'}").result();
            token = created.get("token").asText();
        }

        // Java's HttpURLConnection accepts HTML, and must not be sent to the console's login page.
        Response stranger =
                new RegistryScript(broker.address(), "Accept: text/html, */*").send("GET", "/subjects", "", "");

        assertError(stranger, 401, stranger.body());
        assertThat(stranger.header("WWW-Authenticate")).startsWith("Basic");
        new RegistryScript(broker.address(), basic("admin:guess")).run("GET /schemas/types => !401");
        new RegistryScript(broker.address(), basic("admin:a password for tests")).run("""
                POST /subjects/orders-value/versions {$INT} => {id:1}
                POST /subjects/wages-value/versions {$LONG} => {id:2}
                """);
        new RegistryScript(broker.address(), "Authorization: Bearer " + token).run("""
                GET /subjects => ['orders-value']
                GET /schemas/ids/1 => {$INT}
                GET /schemas/ids/2 => !40301
                GET /subjects/wages-value/versions => !40301
                POST /subjects/orders-value/versions {$INT} => {id:1}
                POST /subjects/orders-value/versions {$LONG} => !40301
                GET /subjects/:.:orders-value/versions => [1]
                GET /subjects/:.:wages-value/versions => !40301
                DELETE /subjects/orders-value => !40301
                PUT /config {compatibility:'NONE'} => !40301
                """);
    }

    private static String basic(String pair) {
        return "Authorization: Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }
}
