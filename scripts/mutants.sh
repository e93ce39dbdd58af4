#!/bin/sh
# Measures how much of the protocol its tests hold: changes the compiled classes in small ways, one at a time, and says which changes no
# unit test, scenario or seed of the simulation notices.
#   scripts/mutants.sh [--sample N] [--seed S] [--sweep SEEDS] [--packages P,...] [--only LINES]
# LINES is a regular expression for file and line, such as 'Round.java:(150|283)' or 'Round.java:.*'.
# N (100) mutants are drawn at random, and S says which. A run can be ended and continued, or the sample made larger. After a change of
# src it begins anew. The results are in target/mutants.
set -eu
cd "$(dirname "$0")/.."
sample=100 seed=1 sweep=400 packages=protocol,group,order,journal,store,wire only='.*'
while [ $# -gt 0 ]; do
    [ $# -gt 1 ] || { echo "mutants.sh: $1 needs a value, or is not known; see the first lines of this script" >&2; exit 2; }
    case "$1" in
        --sample) sample=$2 ;;
        --seed) seed=$2 ;;
        --sweep) sweep=$2 ;;
        --packages) packages=$2 ;;
        --only) only=$2 ;;
        *) echo "mutants.sh: $1 is not known; see the first lines of this script" >&2; exit 2 ;;
    esac
    shift 2
done
out=target/mutants
if [ ! -f "$out/classpath" ] || [ -n "$(find src pom.xml -newer "$out/classpath" -type f ! -name accepted.tsv | head -1)" ]; then
    rm -rf "$out"
    mkdir -p "$out/classes"
    mvn -q -B -Pmutants -DskipTests test-compile dependency:build-classpath -Dmdep.outputFile="$out/new" -Dmdep.includeScope=test \
        >"$out/build.log" 2>&1 || { cat "$out/build.log" >&2; exit 1; }
    javac --release 17 -d "$out/classes" -cp "target/classes:target/test-classes:$(cat "$out/new")" src/mutants/java/sensornet/mutants/*.java
    printf 'Premain-Class: org.pitest.boot.HotSwapAgent\nCan-Redefine-Classes: true\n' >"$out/manifest"
    jar cfm "$out/agent.jar" "$out/manifest"
    java -Xmx2g "-javaagent:$out/agent.jar" -cp "$out/classes:target/classes:target/test-classes:$(cat "$out/new")" \
        sensornet.mutants.Coverage "$out/reached" 40
    mv "$out/new" "$out/classpath"
fi
classpath="$out/classes:target/classes:target/test-classes:$(cat "$out/classpath")"
results=$out/$seed-$sweep-$packages-$(printf %s "$only" | cksum | cut -d ' ' -f 1)
exec java -Xmx512m -cp "$classpath" sensornet.mutants.MutantsMain "$results" "$sample" "$packages" "$only" "$seed" "$sweep" "$out/reached" \
    java -Xmx2g -XX:+UseSerialGC -XX:+ExitOnOutOfMemoryError "-javaagent:$out/agent.jar" -cp "$classpath"
