#!/usr/bin/env bash
# Runs the builder that assemble.sh has made, in place of GraalVM's command native-image.
# Usage: JAVA_HOME=JDK_25 run.sh DIRECTORY JAR MAIN_CLASS OUTPUT [-H:OPTION ...]
set -euo pipefail
builder=$1 jar=$2 main=$3 output=$4
shift 4
exec "$JAVA_HOME/bin/java" -XX:+UseParallelGC -XX:+UseTransparentHugePages -Xms6g -Xmx10g -Xss10m -Xshare:off \
    -XX:+UnlockExperimentalVMOptions -XX:+EnableJVMCI -XX:-UseJVMCICompiler "@$builder/exports" \
    --sun-misc-unsafe-memory-access=allow --enable-native-access=org.graalvm.nativeimage.builder \
    -Dorg.graalvm.version=25 -Dorg.graalvm.nativeimage.imagecode=buildtime -Dcom.oracle.graalvm.isaot=true -Djava.awt.headless=true \
    -Djava.system.class.loader=com.oracle.svm.hosted.NativeImageSystemClassLoader \
    -Djdk.internal.lambda.disableEagerInitialization=true \
    -Djava.lang.invoke.MethodHandle.DONT_INLINE_THRESHOLD=-1 -Djava.lang.invoke.MethodHandle.PROFILE_GWT=false \
    --add-modules=ALL-DEFAULT --upgrade-module-path "$builder/upgrade" --module-path "$builder/modules" \
    --patch-module "org.graalvm.nativeimage.builder=$builder/patch" \
    --module org.graalvm.nativeimage.builder/com.oracle.svm.hosted.NativeImageGeneratorRunner \
    -imagecp "$jar" "-H:Class=$main" "-H:Path=${output%/*}" "-H:Name=${output##*/}" "-H:CLibraryPath=$builder/lib" \
    "-H:ImageBuildID=$(cat /proc/sys/kernel/random/uuid)" -H:FallbackThreshold=0 -H:+ReportExceptionStackTraces "$@"
