# shellcheck shell=bash
# Sourced by a script whose first argument is the package. Makes $root a copy of this system, with the package as /new/first.deb.
# The copy is an overlay in memory, which ends with the script's namespaces. Exits with 77 if it cannot be made here.
[[ $$ -eq 1 ]] || { echo "not in a namespace of its own: see above" >&2; exit 77; }
ip link set lo up || exit 77
work=/srv # covered in this namespace only
mount -t tmpfs tmpfs "$work" && mkdir "$work/upper" "$work/work" "$work/root" || exit 77
mount -t overlay overlay -o "lowerdir=/,upperdir=$work/upper,workdir=$work/work" "$work/root" || exit 77
root=$work/root
mount --bind /dev "$root/dev"
mount -t proc proc "$root/proc"
# The tests' JDK stands in for the Java that the package depends on.
mkdir -p "$root/usr/lib/jvm/of-the-tests"
mount --bind "$(dirname "$(readlink -f "$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java")")")/.." "$root/usr/lib/jvm/of-the-tests"
ln -sf /usr/lib/jvm/of-the-tests/bin/java "$root/usr/bin/java"
mkdir -p "$root/new"
cp "$1" "$root/new/first.deb"
