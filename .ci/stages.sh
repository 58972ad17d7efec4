# What .ci/run and .ci/release share: the installs, the timing of stages, and the closing lines.
# shellcheck shell=bash
set -euo pipefail
cd "$(dirname "$0")/.."

export CI=true METADATA_SERVER_DETECTION=none

reports=$(mktemp -d)
programs=$(mktemp -d)
trap 'wait; rm -rf "$reports" "$programs"' EXIT

# On a disk, each append to an event log waits for an fsync. But a container's /dev/shm forbids the tests' scripts.
memory_folder=/dev/shm
if [ ! -w /dev/shm ] || grep -q ' /dev/shm .*noexec' /proc/mounts; then memory_folder=${TMPDIR:-/tmp}; fi

apt_install() {
  local as_root=(env)
  [ "$EUID" -eq 0 ] || as_root=(sudo env)
  "${as_root[@]}" apt-get update -qq &&
    "${as_root[@]}" DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@"
}

# Installs packages of conda-forge into a folder of $programs: conda_install <folder> <packages>.
conda_install() { micromamba create -y -q -p "$programs/$1" --override-channels -c conda-forge "${@:2}"; }

# The servers that hold a shared log.
install_stores() {
  compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || apt_install postgresql || return
  conda_install minio minio-server=2025.01.20.14.49.07
}

# What every stage needs.
install_project() {
  command -v openssl >/dev/null || apt_install openssl </dev/null
  needed_stage 'npm ci' npm ci --no-progress
  needed_stage "Yandex's SDK" npm run --silent yandex-sdk
}

clock() { printf '%2d:%02d' $(($1 / 60)) $(($1 % 60)); }

# Runs and times a command: stage <name> <command>. A failure fails the run, and the later stages still run.
# It keeps its results in files, because some stages run in the background.
stage() {
  local name=$1 start=$SECONDS code=0 line
  shift
  "$@" </dev/null || code=$?
  line="$(clock $((SECONDS - start)))  $name"
  if [ "$code" -ne 0 ]; then
    touch "$reports/failed"
    line+=" (exit $code)"
  fi
  echo "== $line"
  echo "$line" >>"$reports/times"
}

# Names a stage that can't run here: skipped_stage <name> <reason>.
skipped_stage() {
  echo "== SKIPPED  $1: $2"
  echo "    -  $1 (SKIPPED: $2)" >>"$reports/times"
}

# Ends the run if the command fails, because the later stages need it.
needed_stage() {
  stage "$@"
  [ ! -e "$reports/failed" ] || exit 1
}

# Prints the path for a JSON report. The closing lines count a report that was never written as a failure.
new_report() { mktemp "$reports/XXXXXX.json"; }

# Runs an npm script of tests: tests <script> <arguments>.
tests() { npm run "$1" -- "${@:2}" --no-color --reporter=dot --reporter=json --outputFile.json="$(new_report)"; }

in_memory() { TMPDIR=$memory_folder "$@"; }

# Node reads the NODE_EXTRA_CA_CERTS file at every start, and the tests start it often.
with_servers() { NODE_EXTRA_CA_CERTS='' PATH="$PATH:$programs/minio/bin:$programs/linters/bin" "$@"; }

# Prints each stage's time, the slowest test files, and how many tests passed and failed. Fails if a stage or a test did.
finish() {
  printf '%s\n' '' "$(<"$reports/times")" "$(clock "$SECONDS")  in all" ''
  if compgen -G "$reports/*.json" >/dev/null; then node scripts/checks/count-tests.mjs "$reports"/*.json; fi
  [ ! -e "$reports/failed" ]
}
