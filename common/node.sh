# Starts a part as a node. Each part's script "node" sources this file, so $0 is that script. It uses the java of JAVA_HOME, or of the
# PATH. The script normally starts no other process before java, because each would cost a millisecond.
case $0 in
  /*) part=${0%/*} ;;
  */*) part=$PWD/${0%/*} ;;
  *) part=$PWD ;;
esac
for jar in "$part"/target/part-3?.jar; do :; done
for needed in "$jar" "$part/../common/target/common.jar"; do
  [ ! -f "$needed" ] || continue
  module=$(CDPATH= cd -P "${needed%/target/*}" && pwd -P)
  echo "$module is not built: run 'mvn package -DskipTests' in $(dirname "$module") first." >&2
  exit 1
done
name=${jar##*/part-}
# Whether the copy of the source in a directory of target is the same as the source. A file with the time of its copy is not read.
isCurrent() {
  for file in "$part"/src/main/java/glomers/*/*.java "$part"/src/main/java/glomers/*/*/*.java; do
    [ -f "$file" ] || continue
    copy=$part/target/$1${file#"$part"}
    [ -f "$copy" ] || return 1
    [ "$file" -nt "$copy" ] || [ "$file" -ot "$copy" ] || continue
    [ "$(cat "$file")" = "$(cat "$copy")" ] || return 1
  done
  for copy in "$part/target/$1"/src/main/java/glomers/*/*.java "$part/target/$1"/src/main/java/glomers/*/*/*.java; do
    file=$part${copy#"$part/target/$1"}
    [ -f "$file" ] || [ ! -f "$copy" ] || return 1
  done
}
# The workbench compiles an edited part without Maven.
if [ -d "$part/target/edited" ] && isCurrent edited; then
  classes=$part/target/edited:$jar
elif isCurrent built-source; then
  classes=$jar
else
  home=$(CDPATH= cd "$part/.." && pwd -P)
  if [ -f "$home/bin/glomers" ]; then launcher=bin/glomers; else launcher=./glomers; fi
  if [ -f "$file" ]; then change="has changed"; else change="has been deleted"; fi
  echo "$file $change since it was compiled. To recompile the part, run '$launcher simulate ${name%.jar}' once in $home." >&2
  exit 1
fi
main=glomers.part${name%.jar}.Main
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
refuse() {
  echo "$1: install JDK 25 or later, or set JAVA_HOME." >&2
  exit 1
}
path=$(command -v "$java") || refuse "No java at '$java'"
# The java that built the part is new enough. Any other says its version without starting a JVM.
builder=
[ ! -f "$part/target/java-path" ] || IFS= read -r builder <"$part/target/java-path"
[ "$path" -ef "$builder" ] || case $("$java" -fullversion 2>&1 </dev/null) in
  *'full version "'[19][.+\"]* | *'full version "1'[0-9][!0-9]* | *'full version "2'[0-4][!0-9]*) refuse "$path is older than Java 25" ;;
esac
# Without a locale, Java can't open paths with letters that are not English.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in C | POSIX) export LC_ALL=C.UTF-8 ;; esac
# The same holds for a locale that is not installed. The command locale warns of that, and runs only for such paths.
case $part$java in *[!\ -~]*) [ -z "$(locale 2>&1 >/dev/null)" ] || export LC_ALL=C.UTF-8 ;; esac
# STDOUT is the wire, so the JVM's own messages go to STDERR. The node starts from an archive of its classes; a JVM ignores an archive of
# another JVM. With a class path instead of -jar, the JVM doesn't even open the jar. A small young generation saves memory, but makes
# large reads slower. At a fixed address, the archive is used as it is; at a random one, each node would have to rewrite its pointers.
set -- -Xlog:disable -XX:+DisplayVMOutputToStderr -XX:SharedArchiveFile="$part/target/node.jsa" \
  -XX:+UseSerialGC -Xms32m -Xmn4m -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 \
  -XX:-UsePerfData -cp "$classes" "$main" "$@"
# Options that are meant for every JVM on this machine may contradict these, for example with another garbage collector.
[ -z "${JAVA_TOOL_OPTIONS-}${JDK_JAVA_OPTIONS-}${_JAVA_OPTIONS-}" ] || "$java" --dry-run "$@" >/dev/null 2>&1 </dev/null ||
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
exec "$java" "$@"
