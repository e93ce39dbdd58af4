#!/bin/sh
# The benchmark: compares the product with jgroups-raft and with bare sockets, in real processes on loopback.
#   scripts/bench.sh [--quick] [--installed] [--only CONTENDER,...] [--against RELEASE|JAR,...] [--rounds N] [--minutes N]
#                    [--thousands N] [--flush-delay MS] [SECTION...]
# Sections by default: throughput failover year import alarms idle start commands small restart site
# On request: latency delay crowd history logbook
# Prints tables and writes them to target/bench. BENCH_DIR is the directory for the data of the peers (default target/bench/run).
# See docs/internals/benchmark.md.
set -eu
cd "$(dirname "$0")/.."
out=target/bench
mkdir -p "$out"
scripts/build-jar.sh
if [ ! -f "$out/classpath" ] || [ pom.xml -nt "$out/classpath" ]; then
    mvn -q -B -Pbench dependency:build-classpath -Dmdep.outputFile="$out/classpath" -Dmdep.includeScope=test \
        >"$out/build.log" 2>&1 || { cat "$out/build.log" >&2; exit 1; }
fi
for release in 0.4.0:09dd3bfd 0.5.0:7e3d44fa 0.6.0:bf5c5d77 0.7.0:8174245d 0.8.0:e2e67221 0.9.0:d4ffa579 0.10.0:20a222d4 0.11.0:e23fa917 0.12.0:864c15e0 0.13.0:3b1cbad2 0.14.0:67028123 0.15.0:39a03d34; do
    version=${release%:*}
    case " $* " in *[\ ,]"$version"[\ ,]*) ;; *) continue ;; esac
    git show "${release#*:}:scripts/peer" >"$out/peer-$version.jar.sh"
    [ ! -f "$out/peer-$version.jar" ] || continue
    git archive --prefix=previous/ "${release#*:}" | tar -x -C "$out"
    mvn -q -B -f "$out/previous" -Dmaven.test.skip package >"$out/build.log" 2>&1 || { cat "$out/build.log" >&2; exit 1; }
    mv "$out/previous/target/peer.jar" "$out/peer-$version.jar"
    rm -rf "$out/previous"
done
# Uses the product's jar, because another build may be writing target/classes. Compiled by javac, because Maven has no
# third kind of sources.
classpath="target/peer.jar:$(cat "$out/classpath")"
if [ ! -f "$out/compiled" ] || [ -n "$(find src/bench src/test/java target/peer.jar pom.xml -newer "$out/compiled" | head -1)" ]
then
    rm -rf "$out/classes"
    mkdir -p "$out/classes"
    # From the tests comes the network whose links take time.
    javac --release 25 -Xlint:all,-serial,-processing,-try -implicit:class -sourcepath src/test/java -d "$out/classes" -cp "$classpath" \
        $(find src/bench/java -name '*.java')
    cp src/bench/resources/* "$out/classes"
    touch "$out/compiled"
fi
set -- java -Xmx1g -Dlogback.configurationFile=bench-logback.xml -cp "$out/classes:$classpath" sensornet.bench.Bench "$@"
# `peer status` broadcasts on every interface. Where that is allowed, the run gets a network that has only loopback.
if unshare -n ip link set lo up 2>/dev/null; then
    exec unshare -n sh -c 'ip link set lo up && exec "$@"' sh "$@"
fi
exec "$@"
