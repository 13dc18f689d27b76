package io.minikafka.it.registry;

import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The registry imports a file that protoc would refuse, and refuses a new one. */
final class InvalidProtoFilesTest {
    private static final String FILE =
            "schemaType:'PROTOBUF',schema:'syntax = \"proto3\"; import \"gogo.proto\"; message M { int32 a = 1 [(gogo.x) = 1]; %s}'";

    private static void run(Broker broker, String script) throws IOException {
        new RegistryScript(broker.address())
                .run(script.replace("$OLD", FILE.formatted(""))
                        .replace("$NEXT", FILE.formatted("bool b = 2; "))
                        .replace("$PROTO3", "schemaType:'PROTOBUF',schema:'syntax = \"proto3\";"));
    }

    @Test
    void anImportedFileIsFoundComparedAndReferredToAfterARestart(@TempDir Path directory) throws IOException {
        try (Broker broker = TestBroker.start(directory)) {
            run(broker, """
                    POST /subjects/s/versions {$OLD} => !42201
                    PUT /mode/s {mode:'IMPORT'} => {}
                    POST /subjects/s/versions {$OLD,id:7,version:1} => {id:7}
                    POST /subjects/s/versions {$PROTO3 message {',id:8,version:2} => !42201
                    PUT /mode/s {mode:'READWRITE'} => {}
                    """);
        }
        try (Broker broker = TestBroker.start(directory)) {
            run(broker, """
                    GET /schemas/ids/7 => {$OLD}
                    GET /schemas/ids/7?format=serialized => {schemaType:'PROTOBUF'}
                    POST /subjects/s {$OLD} => {id:7,version:1}
                    POST /subjects/s?normalize=true {$OLD} => {id:7,version:1}
                    POST /subjects/s/versions {$OLD} => {id:7}
                    POST /subjects/s/versions {$NEXT} => !42201
                    POST /subjects/s/versions {$PROTO3 message M { string a = 1; }'} => !409
                    POST /subjects/s/versions {$PROTO3 message M { int32 a = 1; bool b = 2; }'} => {version:2}
                    POST /subjects/t/versions {$PROTO3 import "s"; message T { M m = 1; }',references:[{name:'s',subject:'s',version:1}]} => {version:1}
                    """);
        }
    }
}
