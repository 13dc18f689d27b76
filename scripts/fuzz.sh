#!/bin/sh
# Before a release: has Jazzer look for input that breaks a login, a filter, or the parsers and decoders of schemas. It watches which
# code each input reaches, and so finds more than the random input of the build.
#
#   fuzz.sh [SECONDS [CLASS...]]   a minute for each class unless given
#
# Ends with an error, and writes the input to a file in target/fuzz of the class's module, if it finds something.
set -eu
cd "$(dirname "$0")/.."
seconds=${1:-60}
[ $# -eq 0 ] || shift
broker=io.minikafka.broker
formats=io.minikafka.formats
[ $# -gt 0 ] || set -- $broker.security.LoginFuzz $broker.security.AclFuzz $broker.network.FirstBytesFuzz $broker.filter.FilterFuzz \
    $formats.avro.AvroFuzz $formats.json.JsonSchemaFuzz $formats.protobuf.ProtobufFuzz
version=0.30.0
built=
for class in "$@"; do
    case $class in
    "$formats".*) module=mini-kafka-formats ;;
    *) module=mini-kafka-broker ;;
    esac
    if [ "$module" != "$built" ]; then
        mvn -B -q -pl $module -am test-compile dependency:build-classpath \
            -Dmdep.includeScope=test -Dmdep.outputFile=target/classpath </dev/null
        for part in jazzer jazzer-api; do
            mvn -B -q dependency:copy -Dartifact=com.code-intelligence:$part:$version -DoutputDirectory=$module/target/fuzz </dev/null
        done
        built=$module
    fi
    java -cp "$module/target/fuzz/*:$module/target/test-classes:$module/target/classes:$(cat $module/target/classpath)" \
        com.code_intelligence.jazzer.Jazzer --target_class="$class" \
        --instrumentation_includes='io.minikafka.**' --custom_hook_includes='io.minikafka.**' --reproducer_path="$module/target/fuzz" \
        -artifact_prefix="$module/target/fuzz/" -max_total_time="$seconds"
done
