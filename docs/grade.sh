#!/usr/bin/env bash
# Grades a submission, and prints its JSON object. Its program runs in a copy that vanishes, as another user, without a network or a terminal,
# and with limits on time, files, processes, and the memory of each process, not of all together. For Linux, as root:
#   docs/grade.sh DIR CHALLENGE USER [further arguments for learn, such as --real]
# If the fault is not the submission's, its status is "not-graded", with the reason, and the script ends with 1.
set -euo pipefail
# JSON must be UTF-8, and the reason may quote a tool's error message.
export LC_ALL=C.UTF-8

name=$(basename -- "$(realpath -m -- "$1")")
# Prints the object of a submission without a verdict: STATUS REASON.
without_verdict() {
  local reason=${2//\\/\\\\}
  reason=${reason//\"/\\\"}
  printf '{"name": "%s", "status": "%s", "reason": "%s"}\n' "${name//[\"\\]/}" "$1" "${reason//[[:cntrl:]]/ }"
}

glomers=$(CDPATH='' cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)/bin/glomers
[ -x "$glomers" ] || glomers=${glomers%/bin/glomers}/glomers
errors=$(mktemp)
trap 'rm -f "$errors"' EXIT
status=0
result=$(
  exec </dev/null 2>"$errors"
  CDPATH='' cd -- "$1" || exit
  # The directories that everybody can write are the submission's own, and so are its processes: all end with it.
  # shellcheck disable=SC2016 # the inner shell expands them
  unshare --mount --net --ipc --pid --fork --kill-child --mount-proc bash -euc '
    for place in /var/tmp /dev/shm /tmp; do mount -t tmpfs -o size=500m,mode=1777 tmpfs "$place"; done
    cp -R . "/tmp/$1"
    chown -R "$3" "/tmp/$1"
    cd /tmp
    contained=(
      setsid --wait setpriv --reuid "$3" --regid "$(id -g "$3")" --clear-groups --no-new-privs
      env -i PATH="$PATH" JAVA_HOME="${JAVA_HOME-}" HOME=/tmp
      prlimit --nproc=1000 --fsize=200000000 --as=8000000000 --core=0
      timeout --kill-after=5 300 "$4"
    )
    "${contained[@]}" --version >/dev/null
    echo begins
    exec "${contained[@]}" learn "./$1" --challenge "$2" --once --json "${@:5}"
  ' grade "$name" "$2" "$3" "$glomers" "${@:4}"
) || status=$?

# From 254 on, the workbench says that the command is wrong, or the workbench itself.
if [[ $result == begins$'\n'* ]]; then
  printf '%s\n' "${result#*$'\n'}"
elif [ "$result" = begins ] && [ "$status" -lt 254 ]; then
  without_verdict failed "it was ended without a verdict, with exit status $status"
else
  without_verdict not-graded "$(head -c 1000 "$errors")"
  exit 1
fi
