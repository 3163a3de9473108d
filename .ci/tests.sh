# The levels of ./quorate test, which sources this file. See docs/internals/testing.md.

# Profiles of the simulator, with the number of seeds for each: fixed seeds for --slow, and fresh ones for --soak. From
# 1,000 seeds on, a storm also demands every rare event of its profile.
fixed_storms=all=20,transactions=15,moves=15,feed=5,programs=4,node=15,log=10,commands=4,quorum=5,tables=2,watermark=2,lock=2,session=2,once=2,outage=2,clocks=2,admin=2
fresh_storms=programs=100,quorum=200,commands=120,all=150,transactions=100,moves=100,feed=100,node=1000,log=500,tables=25,watermark=20,lock=20,session=20,once=20,outage=10,clocks=20,admin=10

# The first fixed seed. The tests of `sim` run lower ones.
first_seed=1001

soak_groups="seeds faults release batch chaos"
without_spark='!spark,!jobs,!examples/daily-report'
# A test's time-out only interrupts it, which ends neither a computation nor a read from a socket. So in the first two
# levels, the tests of a module are killed after this many seconds.
module_timeout=-Dsurefire.timeout=5400
storm_log=$root/target/storms.log
lint_log=$root/target/lint.log

# Starts the storms $1 in the background; $2... are options of `quorate sim`. Their priority is the lowest, so they use
# the processor time that the tests leave. They have a copy of the jars, because Maven replaces these.
start_storms() {
    storms=$1
    build_if_stale
    storm_lib=$root/target/storm-lib
    rm -rf "$storm_lib"
    cp -R "$lib" "$storm_lib"
    cp "$tool_lib"/*.jar "$storm_lib"
    jvm=-XX:+UseCompactObjectHeaders
    sim_options
    # shellcheck disable=SC2086
    nice -n 19 "$java_home/bin/java" $jvm -cp "$storm_lib/*" io.quorate.cli.Main sim --storms "$@" >"$storm_log" 2>&1 &
    storms_pid=$!
}

# Waits for the storms. Sets `storms_run` and `storms_failed`.
await_storms() {
    say "quorate: waiting for the simulations; their output is in $storm_log ..."
    wait "$storms_pid" || :
    grep -vE '^  .* [0-9,]+(  NEVER)?$|^rare events|to go' "$storm_log" || :
    storms_run=$(echo "$storms" | tr , '\n' | grep -c .)
    storms_failed=$((storms_run - $(grep -c '^storm passed' "$storm_log" || :)))
}

# Replaces this shell by the lint, with the niceness $1 and the Maven arguments $2...
become_lint() {
    become_maven "$@" -Plint -T 1C test-compile
}

# Starts the lint in the background. Its priority is above that of the storms, which can use all cores at the end.
start_lint() {
    become_lint 13 >"$lint_log" 2>&1 &
    lint_pid=$!
}

# Waits for the lint. If that has found something, prints it and fails.
await_lint() {
    say "quorate: waiting for the lint; its output is in $lint_log ..."
    if wait "$lint_pid"; then return; fi
    grep -E '^\[(ERROR|WARNING)\]' "$lint_log" || cat "$lint_log"
    return 1
}

stop_background() {
    for pid in $storms_pid $lint_pid; do kill "$pid" 2>/dev/null || :; done
}

# Prints the twenty slowest test classes since the file $1 was made. Then prints the sum over all modules as the last
# line, in surefire's format for one module. A storm counts as a test, and so does a lint that fails.
summarize() {
    find "$root"/*/target/surefire-reports "$root"/examples/*/target/surefire-reports \
        "$root"/examples/*/*/target/surefire-reports -name '*.txt' -newer "$1" -exec cat {} + 2>/dev/null |
        awk -F'[:,]' -v run=$((storms_run + lint_failed)) -v failed=$((storms_failed + lint_failed)) \
            -v slowest='sort -rn | head -n 20' '
            BEGIN { print "The slowest test classes:"; fflush() }
            /^Tests run:/ {
                run += $2; failed += $4; broken += $6; skipped += $8
                printf "%6.1f s  %s\n", $10, words[split($0, words, " ")] | slowest
            }
            END {
                close(slowest)
                printf "Tests run: %d, Failures: %d, Errors: %d, Skipped: %d\n", run, failed, broken, skipped
            }'
}

# A commit whose sources are all formatted. Move it on with the version of the formatter, and whenever the check of the
# files that differ from it gets slow.
formatted=437fc7d7

# Prints the option that spares the formatter the files which are as in that commit; nothing without that commit.
only_changed() {
    git -C "$root" cat-file -e "$formatted^{commit}" 2>/dev/null || return 0
    version=$(grep '<palantir-java-format.version>' "$root/pom.xml")
    if git -C "$root" show "$formatted:pom.xml" | grep -qxF "$version"; then echo "-Dquorate.formatted=$formatted"; fi
}

# Builds, and runs the tests with the tags $1; $2... are arguments of Maven.
verify() {
    tags=$1
    shift
    # shellcheck disable=SC2046
    maven $(only_changed) "-Dquorate.tags=$tags" "$@" verify
}

# Runs the tests of `groups` with all their rounds and fresh seeds. $@ are arguments of Maven.
soak() {
    case "$groups " in
    *" batch "*) ;;
    *) set -- -pl "$without_spark" "$@" ;;
    esac
    verify "$(echo "${groups# }" | sed 's/seeds/seeds rules/; s/ /|/g')" -Dquorate.soak=true "$@"
}

# The commit of the checkout; nothing if its files differ from that.
clean_commit() {
    changes=$(git -C "$root" status --porcelain -- . ':!.ci/soaked' 2>/dev/null) || return 0
    [ -n "$changes" ] || git -C "$root" rev-parse --short=8 HEAD
}

# Notes in .ci/soaked that `groups` have passed at the commit $1.
note_soaked() {
    for group in $groups; do
        noted=$(sed "s/^$group .*/$group $1/" "$root/.ci/soaked")
        printf '%s\n' "$noted" >"$root/.ci/soaked"
    done
}

# Runs one level of the tests. Without a level, arguments that choose modules or tests get those of all levels. With
# any Maven argument there are no storms and no lint, and the run counts neither as a build nor as a soak.
run_tests() {
    need_maven
    level=fast groups='' storms_pid='' lint_pid='' storms_run=0 storms_failed=0 lint_failed=0 status=0
    case " $* " in
    " --lint "*)
        shift
        (become_lint 0 "$@")
        return
        ;;
    " --slow "* | " --soak "* | " --renew-seeds "*)
        level=${1#--}
        shift
        ;;
    *" -pl "* | *" --projects "* | *" -Dtest="*) level=chosen ;;
    esac
    while [ "$level" = soak ] && [ $# != 0 ] && [ "${1#-}" = "$1" ]; do
        case " $soak_groups " in
        *" $1 "*) groups="$groups $1" ;;
        *) die "test --soak: there is no group '$1'; the groups are: $soak_groups" ;;
        esac
        shift
    done
    groups=${groups:-" $soak_groups"}
    tested_commit=$(clean_commit)

    trap 'stop_background; exit 130' INT TERM
    case "$level $#$groups " in
    "slow 0 "*)
        start_storms "$fixed_storms" --first-seed "$first_seed"
        start_lint
        ;;
    "soak 0"*" seeds "*) start_storms "$fresh_storms" ;;
    esac
    began=$root/target/tested
    : >"$began"
    case $level in
    fast) verify 'none() | fast' "$module_timeout" -T 1C -pl "$without_spark" "$@" ;;
    slow) verify slow "$module_timeout" -T 1C -Djapicmp.skip=false -Dquorate.spark.tags=slow "$@" ;;
    soak) soak "$@" ;;
    renew-seeds) verify rules -Dquorate.soak=true -pl sim -am "$@" ;;
    chosen) verify '' "$@" ;;
    esac || status=$?

    if [ "$status" != 0 ]; then
        stop_background
    elif [ $# = 0 ] && [ "$level" != renew-seeds ]; then
        cp -p "$began" "$stamp"
        if [ "$level" = slow ]; then
            cp -p "$stamp" "$stamp-jobs"
            cp -p "$stamp" "$stamp-daily-report"
        fi
        [ -z "$lint_pid" ] || await_lint || lint_failed=1
        [ -z "$storms_pid" ] || await_storms
        [ "$storms_failed$lint_failed" = 00 ] || status=1
        if [ "$level$status" = soak0 ] && [ -n "$tested_commit" ]; then note_soaked "$tested_commit"; fi
    fi
    summarize "$began"
    return "$status"
}
