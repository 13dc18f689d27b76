#!/bin/sh
# Before a release: has Jazzer look for input that breaks a login. It watches which code each input reaches, and so finds more than
# the random input of the build.
#
#   fuzz.sh [SECONDS [CLASS...]]   a minute for each class unless given
#
# Ends with an error, and writes the input to a file in mini-kafka-broker/target/fuzz, if it finds something.
set -eu
cd "$(dirname "$0")/.."
seconds=${1:-60}
[ $# -eq 0 ] || shift
package=io.minikafka.broker
[ $# -gt 0 ] || set -- $package.security.LoginFuzz $package.security.AclFuzz $package.network.FirstBytesFuzz
module=mini-kafka-broker
version=0.30.0
mvn -B -q -pl $module -am test-compile dependency:build-classpath \
    -Dmdep.includeScope=test -Dmdep.outputFile=target/classpath </dev/null
for part in jazzer jazzer-api; do
    mvn -B -q dependency:copy -Dartifact=com.code-intelligence:$part:$version -DoutputDirectory=$module/target/fuzz </dev/null
done
for class in "$@"; do
    java -cp "$module/target/fuzz/*:$module/target/test-classes:$module/target/classes:$(cat $module/target/classpath)" \
        com.code_intelligence.jazzer.Jazzer --target_class="$class" \
        --instrumentation_includes='io.minikafka.**' --custom_hook_includes='io.minikafka.**' --reproducer_path="$module/target/fuzz" \
        -artifact_prefix="$module/target/fuzz/" -max_total_time="$seconds"
done
