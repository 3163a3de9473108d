# ./quorate mutants, which sources this file: mutation testing with PIT. See docs/internals/testing.md.

mutants_usage() {
    cat <<'END'
usage: ./quorate mutants NAME [--storms PROFILE=SEEDS,...] [--threads N] [options of PIT]

  NAME        a package of the core with its sub-packages, such as log, or a class, such as log.Grants
  --storms    the storms that run besides the package's unit tests, or none; default: log=5
  --threads   JVMs that share the work, with up to 1.5 GB each; default: one for each core

Useful options of PIT:
  --targetTests 'io.quorate.core.shard.*Test'   more tests
  --features '+CLASSLIMIT(limit[10])'           a sample: at most ten mutants of each class
END
}

# Exits unless ShortStorms can run the storms $1. PIT would say only that a test has failed, and not why.
check_storms() {
    profiles=$(sed -n 's/^ *case "\([a-z]*\)".*/\1/p' "$root/sim/src/test/java/io/quorate/sim/ShortStorms.java" |
        paste -sd '|' -)
    storm="($profiles)=[1-9][0-9]{0,3}"
    printf '%s\n' "$1" | grep -qxE "$storm(,$storm)*" ||
        die "mutants: --storms $1 (must be none, or like log=3,all=1, with the profiles $profiles)"
}

# Writes the survivors in PIT's table $1 to the file $2, and prints the rate. A stopped run may leave half a line.
report_mutants() {
    awk -F, -v survivors="sort -t: -k1,1 -k2,2n >'$2'" '
        BEGIN { printf "" | survivors }
        NF < 7 { next }
        { all++ }
        $6 == "KILLED" { failed++ }
        $6 == "TIMED_OUT" || $6 == "MEMORY_ERROR" { endless++ }
        $6 == "NO_COVERAGE" { unreached++ }
        $6 == "SURVIVED" { survived++ }
        $6 == "SURVIVED" || $6 == "NO_COVERAGE" {
            sub(/.*\./, "", $3)
            print $1 ":" $5 ": " $6 " in " $4 ", " $3 | survivors
        }
        END {
            close(survivors)
            printf "%d of %d mutants killed (%.1f %%), %d of them by a limit of time or memory\n",
                failed + endless, all, all ? 100 * (failed + endless) / all : 0, endless
            printf "%d survived, %d are reached by no test, and PIT could not run %d\n",
                survived, unreached, all - failed - endless - survived - unreached
        }' "$1"
}

mutants() {
    case ${1:-} in
    -h | --help) mutants_usage && return ;;
    '' | -*) mutants_usage >&2 && exit 1 ;;
    esac
    name=$1
    shift
    storms=log=5
    threads=$(getconf _NPROCESSORS_ONLN)
    # Takes our own options out of the arguments, and leaves those of PIT.
    left=$#
    while [ "$left" != 0 ]; do
        case $1 in
        --storms | --threads)
            [ "$left" != 1 ] || die "mutants: $1 needs a value"
            if [ "$1" = --storms ]; then storms=$2; else threads=$2; fi
            shift
            left=$((left - 1))
            ;;
        *) set -- "$@" "$1" ;;
        esac
        shift
        left=$((left - 1))
    done

    package='' classes='' code='' sources=''
    for module in $core; do
        path=$root/$module/src/main/java/io/quorate/core/$(echo "$name" | tr . /)
        if [ -d "$path" ]; then package=io.quorate.core.$name targets=$package.*; fi
        if [ -f "$path.java" ]; then
            package=io.quorate.core.${name%.*} targets="io.quorate.core.$name,io.quorate.core.$name\$*"
        fi
        code=$code${code:+,}$root/$module/target/classes
        sources=$sources${sources:+,}$root/$module/src/main/java
    done
    [ -n "$package" ] || die "mutants: the core has no package or class '$name'; give a name such as log or log.Grants"
    for module in $core verify sim; do
        classes=$classes$root/$module/target/classes:$root/$module/target/test-classes:
    done
    tests=$package.*Test
    if [ "$storms" != none ]; then
        check_storms "$storms"
        tests=$tests,io.quorate.sim.ShortStorms
    fi
    case $threads in
    '' | *[!0-9]* | 0*) die "mutants: --threads $threads (must be a number from 1 on)" ;;
    esac

    need_maven
    alone maven -q -Pmutants -pl sim -am test-compile >&2
    report=$root/target/mutants/$name
    rm -rf "$report"
    # A run that is stopped reports the classes that it has finished.
    trap : INT TERM
    status=0
    # The tests are those of the first tier. A test that is merely slow must not count as an endless loop.
    "$java_home/bin/java" -XX:+UseSerialGC -cp "$classes$(cat "$root/sim/target/mutants.classpath")" \
        org.pitest.mutationtest.commandline.MutationCoverageReport \
        --targetClasses "$targets" --mutableCodePaths "$code" --sourceDirs "$sources" \
        --avoidCallsTo io.quorate.core.rule.Invariant --excludedMethods toString \
        --targetTests "$tests" --includedGroups 'none() | fast' --timeoutFactor 3 --threads "$threads" \
        --argLine "-Xmx1500m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dquorate.storms=$storms" \
        --reportDir "$report" --outputFormats HTML,CSV --verbosity NO_SPINNER "$@" || status=$?
    [ -e "$report/mutations.csv" ] || die "mutants: PIT has tested no mutant; its output is above"
    report_mutants "$report/mutations.csv" "$report/survivors.txt"
    echo "The survivors are in $report/survivors.txt"
    return "$status"
}
