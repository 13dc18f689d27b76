#!/usr/bin/env bash
# Assembles GraalVM's builder for Linux on x86-64 from the packages of Maven and Debian, for machines without GraalVM.
# Usage: JAVA_HOME=JDK_25 assemble.sh GRAALVM_VERSION DIRECTORY
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
graalvm=$1
mkdir -p "$2/lib/include"
cd "$2"
compile=(gcc -c -O2 -fPIC -ffunction-sections -fdata-sections -D_GNU_SOURCE -Werror=implicit-function-declaration)

get_builder() {
    echo "<project><modelVersion>4.0.0</modelVersion><groupId>local</groupId><artifactId>builder</artifactId><version>1</version>
        <dependencies><dependency><groupId>org.graalvm.nativeimage</groupId><artifactId>svm</artifactId><version>$graalvm</version>
        </dependency></dependencies></project>" >pom.xml
    mvn -B -q dependency:copy-dependencies -DoutputDirectory=modules -Dmdep.stripVersion
    mkdir upgrade
    mv modules/compiler.jar upgrade # it replaces the JDK's empty module of that name
}

# A JDK lacks the static form of its C libraries. This uses the machine's Debian mirror, and leaves the lists of its apt alone.
get_jdk_source() {
    local mirror
    mkdir -p apt/lists/partial apt/parts source
    # shellcheck disable=SC2016 # apt expands it
    mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' | grep '/debian/$' | sed -n 1p)
    echo "deb-src [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" >apt/sources.list
    local apt=(apt-get -qq -o "Dir::Etc::sourcelist=$PWD/apt/sources.list" -o "Dir::Etc::sourceparts=$PWD/apt/parts"
        -o "Dir::State::lists=$PWD/apt/lists" -o "Dir::Cache=$PWD/apt" -o "APT::Sandbox::User=$(id -un)")
    "${apt[@]}" update
    (cd apt && "${apt[@]}" source --download-only openjdk-25)
    tar -xJf apt/openjdk-25_*.orig.tar.xz -C source --strip-components=2 --wildcards --exclude='*/test/*' \
        '*/src/'{java.base,jdk.net,jdk.management,jdk.security.auth}'/*/native/*' '*/src/hotspot/*/include/*'
}

# The JNI headers come from the JDK that builds, so gcc refuses C code of another update whose signatures differ.
make_headers() {
    local module=$1
    mkdir -p "java/$module"
    grep -rhoE '#include [<"](java|jdk|sun|com)_\w+\.h' source/"$module"/*/native |
        sed -nE "s/.*[<\"](([a-z]+_)+[A-Z][A-Za-z0-9]*).*/${module}_\\1.java/p" | tr _ / | sort -u |
        grep -Fxf <(unzip -Z1 "$JAVA_HOME/lib/src.zip") | xargs unzip -qo -d java "$JAVA_HOME/lib/src.zip"
    find "java/$module" -name '*.java' -print0 | xargs -0 "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -nowarn \
        -Xlint:none -proc:none --patch-module "$module=java/$module" -h headers -d java/classes
}

make_library() {
    local module=$1 name=$2 folders file
    mapfile -t folders < <(find "source/$module" -type d -regextype egrep -regex ".*/(linux|unix|share)/native/lib$name(/ch|/fs)?")
    local includes=("${folders[@]}" source/java.base/{unix,share}/native/lib{java,net,nio,nio/ch}
        source/hotspot/{share,os/posix}/include headers "$JAVA_HOME"/include{,/linux})
    mkdir -p "objects/$name"
    find "${folders[@]}" -maxdepth 1 -name '*.c' | while read -r file; do
        "${compile[@]}" -fno-strict-aliasing -DLINUX -DNDEBUG -D_REENTRANT -D_LITTLE_ENDIAN -D_FILE_OFFSET_BITS=64 -DSTATIC_BUILD \
            "-DLIBRARY_NAME=$name" -DARCHPROPNAME='"amd64"' -DVERSION_STRING='"25"' "${includes[@]/#/-I}" \
            "$file" -o "objects/$name/$(basename "$file" .c).o"
    done
    ar rcs "lib/lib$name.a" "objects/$name"/*.o
}

# GraalVM's own C libraries are not among its jars. The two C files here implement what the builder's classes declare.
make_support() {
    local cpu
    for cpu in AMD64 AArch64 RISCV64; do
        "$JAVA_HOME/bin/javap" -cp modules/svm.jar "com.oracle.svm.core.${cpu,,}.${cpu}LibCHelper\$CPUFeatures" |
            sed -nE -e '1i typedef struct {' -e 's/.* boolean (f\w+)\(\);/char \1;/p' -e '$a } CPUFeatures;' \
                >"lib/include/${cpu,,}cpufeatures.h"
    done
    echo 'enum { SVM_LOCALE_INITIALIZATION_SUCCEEDED, SVM_LOCALE_INITIALIZATION_OUT_OF_MEMORY };
        typedef struct { char' '*'{display,format}_{language,script,country,variant}, 'end; } svm_locale_props_t;' >lib/include/svm_locale.h
    "${compile[@]}" -Wall -Werror -Ilib/include "$here/process.c" -o objects/process.o
    "${compile[@]}" -Wall -Werror "$here/container.c" -o objects/container.o
    # The JDK's C code names many more functions of HotSpot, whose callers the builder replaces.
    nm -u lib/lib{java,net,nio,zip,management_ext}.a | grep -o 'JVM_\w*' | sort -u |
        grep -vFxf <(nm objects/process.o | grep -o 'JVM_\w*') |
        sed 's/.*/void unsupported(const char *); void &(void) { unsupported("&"); }/' | "${compile[@]}" -xc - -o objects/missing.o
    ld -r --unique objects/{process,missing}.o -o objects/jvm.o
    ar rcs lib/libjvm.a objects/jvm.o
    cp lib/libjvm.a lib/liblibchelper.a
    ar rcs lib/libsvm_container.a objects/container.o
}

# The builder's progress report would load one more C library.
make_patch() {
    echo 'package com.oracle.svm.hosted; public class ProgressReporterCHelper {
        public static int getTerminalWindowColumnsClamped() { return 120; }
        public static int getTerminalWindowColumns() { return 120; }
        public static long getPeakRSS() { return -1; } }' >java/ProgressReporterCHelper.java
    "$JAVA_HOME/bin/javac" -d patch java/ProgressReporterCHelper.java
}

# The options of Java that open the JDK to the builder. This file is written last, and so marks a complete builder.
make_exports() {
    local module readers=jdk.graal.compiler
    for module in builder base pointsto objectfile configure; do readers+=,org.graalvm.nativeimage.$module; done
    for module in java.base jdk.internal.vm.ci java.management jdk.management jdk.jfr java.logging; do
        "$JAVA_HOME/bin/java" --describe-module $module |
            sed -nE "s#^(contains|qualified exports) (\S+).*#--add-exports=$module/\2=$readers#p"
    done >exports.new
    mv exports.new exports
}

get_builder
get_jdk_source
for module in java.base jdk.net jdk.management jdk.security.auth; do make_headers $module; done
for name in java net nio zip; do make_library java.base $name; done
make_library jdk.net extnet
make_library jdk.management management_ext
make_library jdk.security.auth jaas
make_support
make_patch
rm -r apt source java headers objects
make_exports
