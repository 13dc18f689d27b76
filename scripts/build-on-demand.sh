#!/bin/sh
# Builds the jars that are missing or older than the sources. This is a part of the launcher, which reads it in a clone.
# shellcheck disable=SC2154 # the launcher sets the other variables

# A mistyped command starts no build. Once the jar exists, it suggests the most similar name.
require_command() {
    case $1 in -V | --version | --train | --print-archive) return 0 ;; esac
    if [ ! -f "$jars/mini-kafka-cli.jar" ] && ! is_command "$1"; then
        echo "mini-kafka: there is no command $1" >&2
        echo "$usage" >&2
        exit 2
    fi
}

# Whether the help lists this command.
is_command() {
    case $1 in *[!a-z-]*) return 1 ;; esac
    case $usage in *"
  $1 "*) ;; *) return 1 ;; esac
}

# Whether the jars of the given modules exist, and no source file of theirs is newer. One search covers them all.
# The first argument is the folder of the jars.
are_fresh() (
    set -f
    cd "$home" || exit
    folder=$1
    shift
    roots=
    newer=
    for module; do
        jar=$folder/$module.jar
        case $module in dev/*) jar=$folder/mini-kafka-${module#dev/}.jar ;; esac
        [ -f "$jar" ] || exit
        name_sources "$module"
        for source in pom.xml .mvn config/logback.xml mini-kafka-common dev/wire-generator "$module" $sources; do
            case "$roots " in *" $source "*) ;; *) roots="$roots $source" ;; esac
            newer="$newer${newer:+ -o} -newer $jar -path $source*"
        done
    done
    # shellcheck disable=SC2086 # lists of words without blanks
    [ -z "$(find $roots -type d \( -name target -o -path '*/src/test' \) -prune -o -type f \( $newer \) -print)" ]
)

# Sets $sources to the modules that a module needs, besides those that all need.
name_sources() {
    case $1 in
        mini-kafka-broker) sources=mini-kafka-wire ;;
        mini-kafka-quorum | mini-kafka-s3 | mini-kafka-oidc) sources=mini-kafka-broker ;;
        mini-kafka-cli) sources="mini-kafka-producer mini-kafka-consumer mini-kafka-admin" ;;
        dev/benchmarks) name_sources mini-kafka-cli && sources="$sources mini-kafka-cli mini-kafka-broker" ;;
        *) sources= ;;
    esac
}

# Updates .build/MODULE.jar for each of the given modules. These are copies, which are replaced as a whole, so that a
# build never changes a jar that a running process uses. Only one process builds at a time, and the others wait for it.
provide() {
    are_fresh .build "$@" && return
    if ! can_write "$home/.build"; then
        for module; do
            [ -f "$home/.build/$module.jar" ] || fail "cannot write to $home/.build, which is needed to build, once"
        done
        echo "running an older build: the sources are newer, but $home/.build cannot be written" >&2
        return
    fi
    lock
    # One build serves all commands: the next one does not have to wait again.
    set -- mini-kafka-broker mini-kafka-cli mini-kafka-quorum mini-kafka-formats mini-kafka-s3 mini-kafka-oidc
    missing=
    for module; do
        are_fresh "$module/target" "$module" || missing=$missing${missing:+,}$module
    done
    [ -z "$missing" ] || build "$missing" -Dlint.skip
    for module; do
        cp -p "$home/$module/target/$module.jar" "$home/.build/$module.jar.new"
        mv "$home/.build/$module.jar.new" "$home/.build/$module.jar"
    done
    unlock
}

# Waits until no other process builds here.
lock() {
    failures=0
    told=
    until try_lock; do
        if [ -z "$holder" ]; then
            failures=$((failures + 1))
            [ $failures -lt 5 ] || fail "cannot create $home/.build/holder: the disk is full, or a file has this name"
        elif [ "$told" != "$holder" ]; then
            echo "waiting for process $holder, which builds here (if it does not, delete $home/.build/holder) ..." >&2
            told=$holder
        fi
        sleep 1
    done
}

# The lock is a symbolic link whose target is the id of its process. Unlike a file, it never exists without its content,
# even if a process is killed. Sets $holder to the process that has the lock, if it is another one.
try_lock() {
    lock=$home/.build/holder
    if ! ln -s $$ "$lock" 2>/dev/null; then
        holder=$(readlink "$lock" || true)
        # kill -0 also fails for a running process of another user, but ps finds that.
        if [ -z "$holder" ] || kill -0 "$holder" 2>/dev/null || ps -p "$holder" >/dev/null 2>&1; then
            return 1
        fi
        rm -f "$lock"
        ln -s $$ "$lock" 2>/dev/null || return 1
    fi
    trap unlock EXIT
    trap 'exit 130' INT TERM
}

unlock() {
    rm -f "$lock"
    trap - EXIT INT TERM
}

build() {
    command -v mvn >/dev/null || fail "Maven (mvn) is not on the PATH; it is needed to build, once"
    echo "building Mini Kafka (once, about a minute) ..." >&2
    log=$home/.build/build.log
    failed=$home/.build/build.failed
    rm -f "$failed"
    { (cd "$home" && mvn -B -Dmaven.test.skip=true -Dspotless.check.skip=true -Dmdep.analyze.skip=true \
        -pl "$@" -am package </dev/null 2>&1) || : >"$failed"; } | tee "$log" | show_modules >&2
    if [ -e "$failed" ]; then
        errors=$(grep '^\[ERROR\]' "$log" | head -n 20)
        echo "${errors:-$(tail -n 20 "$log")}" >&2
        fail "the build failed; $log has the whole output of Maven"
    fi
}

# Reads the output of Maven and prints a line for each module, and one if libraries are downloaded, which can take long.
show_modules() {
    downloads=
    while IFS= read -r line; do
        case $line in
            '[INFO] Building '*/*']')
                echo "$line" | sed 's/^\[INFO\] Building \(.*\) [^ ][^ ]* *\[\(.*\)\]$/  \2 \1/'
                ;;
            '[INFO] Downloading from '*)
                [ -n "$downloads" ] || echo "  downloading libraries (once) ..."
                downloads=yes
                ;;
        esac
    done
}

# Replaces this script by the benchmarks. Only this command builds their module, which includes Apache Kafka.
bench() {
    provide mini-kafka-broker mini-kafka-cli mini-kafka-quorum mini-kafka-formats mini-kafka-s3 mini-kafka-oidc
    for argument; do
        case $argument in --list | --report-only | -h | --help | -V | --version) training_mode=off ;; esac
    done
    # The measured programs need their archives, and no training may run beside them.
    [ "$training_mode" = off ] || require_archives
    export MINI_KAFKA_TRAINING=off
    module=$home/dev/benchmarks
    if ! are_fresh dev/benchmarks/target dev/benchmarks; then
        build dev/benchmarks,dev/benchmarks/embedded-kafka,dev/benchmarks/mirror-maker -Pbenchmarks -Dmaven.test.skip=false -DskipTests
        touch "$module/target/mini-kafka-benchmarks.jar" # Maven leaves it as it is if only other modules have changed
    fi
    exec "$java" -Xmx256m "-Dmini.kafka.home=$home" -cp "$module/target/mini-kafka-benchmarks.jar:$module/target/lib/*" \
        io.minikafka.benchmarks.Bench "$@"
}
