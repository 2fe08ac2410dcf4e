# Builds what is missing or stale, quietly. The launcher sources this file in a clone; an installation has neither this nor Maven.
# shellcheck shell=bash
lock=${home:?}/target/build.pid
# A directory that Maven does not know, such as the copy of a part, is no part.
parts=$(sed -n 's|.*<module>\(part-.*\)</module>.*|\1|p' "$home/pom.xml")

# Prints why a build is due, or nothing if the jars are up to date. Each build of a module, by the launcher or by Maven, leaves a file
# target/built with the time at which it began: a later change is not in the jar.
stale() {
  oldest=
  for module in workbench/commands $parts; do
    built=$home/$module/target/built
    jar=$module/target/${module%/*}.jar
    if [ ! -f "$built" ]; then
      echo "${module%/*} is not built yet. The first build downloads dependencies and takes about a minute."
      return
    fi
    [ -f "$home/$jar" ] || { echo "$jar is missing"; return; }
    if [ -z "$oldest" ] || [ "$built" -ot "$oldest" ]; then oldest=$built; fi
  done
  common=common/target/common.jar
  [ -f "$home/$common" ] || { echo "$common is missing"; return; }
  # A part's archive of classes fits only the jars that it was made from. Some JVMs make no archive.
  for module in $parts; do
    jsa=$module/target/node.jsa
    if [ -f "$home/$jsa" ] && [ "$home/$common" -nt "$home/$jsa" ]; then
      echo "$common is newer than $jsa"
      return
    fi
  done
  # Names a file if one is newer. Otherwise a directory is newer, because a file in it was deleted. The workbench compiles an edited part
  # itself, which is quicker.
  newer=$(find "$home"/{,workbench/}pom.xml "$home"/{common,workbench/{engine,explain,tutor,commands}}/{pom.xml,src/main} "$home"/part-*/{pom.xml,src/main/resources} -newer "$oldest" 2>/dev/null |
    while read -r path; do [ -f "$path" ] && echo "0 $path" || echo "1 $path"; done | sort | head -n 1 | cut -c 3-)
  [ -z "$newer" ] || echo "${newer#"$home/"} is newer than the last build"
}

# Reads Maven's output. On a terminal, shows the module that is built, and counts the seconds.
progress() {
  [ -t 2 ] || { cat >/dev/null; return; }
  SECONDS=0
  local line module=starting pattern='Building ([a-z0-9-]+) .*(\[[0-9]+/[0-9]+\])'
  # In bash 3.2, which macOS has, read can't tell a timeout from the end of its input, so a second process sends the ticks.
  { (while sleep 0.25; do echo || exit; done) & cat; kill $!; } 2>/dev/null | while IFS= read -r line; do
    [[ ! $line =~ $pattern ]] || module="${BASH_REMATCH[2]} ${BASH_REMATCH[1]}"
    printf '\r\033[K%s, %s s' "$module" "$SECONDS"
  done
  printf '\r\033[K'
}

build() {
  command -v mvn >/dev/null || die "no mvn on the PATH: install Maven 3.10 or later to build the workbench."
  echo "glomers: building because $1" >&2
  log=$home/target/build.log
  # Maven compiles a file that is newer than its class. One that was moved back may be older, so all of its module is compiled.
  for module in common workbench/{engine,explain,tutor,commands}; do
    [ -z "$(find "$home/$module/src/main" -type d -newer "$home/workbench/commands/target/built" 2>/dev/null)" ] || rm -rf "$home/$module/target/classes"
  done
  # The workbench compiles an exercise when a command names it, so a broken one must not stop this build.
  (cd "$home" && mvn -B package -Dmaven.test.skip=true -am -pl "workbench/commands,${parts//$'\n'/,}") 2>&1 </dev/null | tee "$log" | progress >&2
  if [ "${PIPESTATUS[0]}" != 0 ]; then
    # Prints Maven's error, which ends with the compiler's messages, without the hints on how to run Maven.
    sed -n -e '/COMPILATION ERROR/,/BUILD FAILURE/d' -e '/-> \[Help 1\]$/{s/ *-> \[Help 1\]$//;s/^\[ERROR\] //p;q;}' -e 's/^\[ERROR\] //p' "$log" |
      head -n 40 >&2
    die "the build failed. The full log is in $log"
  fi
}

if [ -n "$(stale)" ]; then
  { mkdir -p "$home/target" && [ -w "$home/target" ]; } 2>/dev/null || die "$home/target can't be written."
  # One build at a time. The lock names its owner's process, and is stale if that no longer runs. Shared folders may not allow links.
  waits=0
  ownerless=0
  until error=$( (set -C && true >"$lock") 2>&1); do
    owner=$(cat "$lock" 2>/dev/null)
    if [ -n "$owner" ] && kill -0 "$owner" 2>/dev/null; then
      ownerless=0
      [ $((++waits)) != 5 ] || echo "glomers: waiting for another build, which holds $lock" >&2
    else
      [ $((++ownerless)) -le 15 ] || die "can't write $lock: ${error##*: }."
      # A new lock is empty until its owner has written to it, so an empty lock expires only after two seconds.
      if [ -n "$owner" ] || [ "$ownerless" = 10 ]; then rm -f "$lock" 2>/dev/null; fi
    fi
    sleep 0.2
  done
  trap 'rm -f "$lock"' EXIT
  error=$( (echo $$ >"$lock") 2>&1) || die "can't write $lock: ${error##*: }."
  why=$(stale)
  [ -z "$why" ] || build "$why"
  rm -f "$lock"
  trap - EXIT
fi
