# shellcheck shell=bash
# Functions shared by the CI scripts. Source this file from the repository root.

scratch=$(mktemp -d)
trap 'chmod -R u+w "$scratch"; rm -rf "$scratch"' EXIT
export MC_CACHE=off

# .ci/run skips these specs, and .ci/full checks them. Each is one of the longest searches.
# .ci/run keeps kip-966-fixed, tla-kip-966-fixed and tla-safety, which check the main guarantees.
large_specs=(
	specs/brokers/{kafka-16540-fixed,safety-with-three-replicas,unclean-election-by-default-fixed}-late-metadata.yaml
	specs/brokers/late-metadata-update-clean-election-search.yaml
	specs/bugs/kafka-13141-three-replicas-{broken,fixed}.yaml
	specs/bugs/kafka-16540-fixed.yaml
	specs/reference/isr-expansion-at-epoch-start.yaml
	specs/scale/five-brokers-any-leader.yaml
	specs/seeds/{clean-election-search,safety-with-three-replicas,safety-with-two-replicas}.yaml
	specs/tla/tla-{epoch-fencing,progress}.yaml
)

# These packages have most of the code that shares memory between goroutines.
# shellcheck disable=SC2034 # The scripts that source this file use it.
concurrent_packages=(./explorer ./explorer/internal/store ./internal/base/ahead ./internal/cli/progress)

# These patterns select the tests that need TLC and the tests that need the TLA+ corpus.
tlc_tests='OfTLC$|^TestExpressions$'
corpus_tests='^TestCorpus|^TestLibrary(Interfaces|Names)$|^TestPublished(Digests|CopiesAreNative)$'

step() { printf '\n=== %s (%ss)\n' "$*" "$SECONDS"; }

# build_cheaply omits debugging information and heap profiles, and makes garbage collections rarer,
# unless the caller has chosen otherwise. Scripts that call it share their compiled packages.
# Do not add -trimpath, with which every module that imports mc compiles mc again.
build_cheaply() {
	GOFLAGS="-gcflags=all=-dwarf=false -ldflags=-w $(go env GOFLAGS)"
	export GOFLAGS GOGC=${GOGC:-400} GODEBUG=${GODEBUG:-memprofilerate=0}
}

# measure NAME COMMAND... runs a command, and saves its CPU time under a name.
measure() {
	(
		"${@:2}" || exit
		times >"$scratch/$1.cpu"
	)
}

# cpu_seconds NAME prints a saved time. Its file has the output of the builtin times.
cpu_seconds() {
	tr ',ms' '.  ' <"$scratch/$1.cpu" | awk '{ sum += 60 * ($1 + $3) + $2 + $4 } END { printf "%.0f", sum }'
}

# print_budget LABEL NAME FACTOR compares a saved time with FACTOR times the one named unit.
print_budget() {
	awk -v label="$1" -v used="$(cpu_seconds "$2")" -v unit="$(cpu_seconds unit)" -v factor="$3" 'BEGIN {
		printf "%s: %d CPU-seconds, %.1f units of %d; the budget is %s units\n", label, used, used / unit, unit, factor
	}'
}

# tool NAME ARG... runs a Go tool at the version pinned in .ci/tools/go.mod.
tool() { go tool -modfile=.ci/tools/go.mod "$@"; }

install_packages() {
	local as_root=()
	if [[ $(id -u) != 0 ]]; then as_root=(sudo); fi
	"${as_root[@]}" apt-get update -q
	"${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "$@"
}

# require COMMAND [PACKAGE...] installs Debian packages if COMMAND is missing.
# The default package has the name of the command.
require() {
	if command -v "$1" >/dev/null; then return; fi
	if (($# > 1)); then shift; fi
	install_packages "$@"
}

require_python() {
	if ! python3 -c 'import ensurepip' 2>/dev/null; then install_packages python3 python3-venv; fi
}

require_java() {
	require javac default-jdk-headless
	require mvn maven
}

# pip_install PACKAGE... installs Python packages into $scratch/venv.
pip_install() {
	require_python
	if [[ ! -d $scratch/venv ]]; then python3 -m venv "$scratch/venv"; fi
	"$scratch/venv/bin/pip" install -q --disable-pip-version-check "$@"
}

# mc ARG... runs the command as built from this checkout.
mc() {
	if [[ ! -x $scratch/mc ]]; then go build -o "$scratch/mc" ./cmd/mc; fi
	"$scratch/mc" "$@"
}

# race_test ARG... runs go test with the race detector, which needs a C compiler.
race_test() {
	require "${CC:-cc}" gcc libc6-dev
	CGO_ENABLED=1 go test -race -short -vet=off -timeout 2h "$@"
}

# test_without_skips ARG... runs go test, and fails if it skips a test or runs none.
# A test may skip subtests that do not apply.
test_without_skips() {
	local log=$scratch/verbose.log
	go test "$@" -count=1 -v | tee "$log" | sed -uE '/^=== |^ +--- PASS|^PASS$/d'
	if grep '^--- SKIP' "$log" >&2; then
		echo "$0: these tests must not be skipped; the output above gives the reasons" >&2
		return 1
	fi
	if ! grep -q '^--- PASS' "$log"; then
		echo "$0: go test $* ran no test" >&2
		return 1
	fi
}

# check_skips FILE reads the output of go test -json. It fails if a test was skipped for
# want of TLC or the corpus, and no area of .ci/full selects that test.
check_skips() {
	local missed
	missed=$(sed -En 's/.*"Test":"([^"/]+)[^"]*","Output":".*(MC_TLC|MC_TLA_CORPUS).*/\1/p' "$1" |
		sort -u | grep -Ev "$tlc_tests|$corpus_tests" || true)
	if [[ -n $missed ]]; then
		printf '%s\n' "$missed" >&2
		echo "$0: no area of .ci/full runs these tests; name them TestCorpus... or Test...OfTLC" >&2
		return 1
	fi
}

# check_specs SPEC... checks the specs, repeats the check from the result cache,
# and requires identical reports.
check_specs() {
	local pass
	for pass in first cached; do
		if ! mc check -q "$@" --cache "$scratch/results" --report junit="$scratch/$pass.xml" \
			--report sarif="$scratch/$pass.sarif" >"$scratch/specs.log"; then
			cat "$scratch/specs.log"
			return 1
		fi
		grep -E "^[0-9]+ specs" "$scratch/specs.log" || head -n 1 "$scratch/specs.log"
	done
	cmp "$scratch/first.xml" "$scratch/cached.xml"
	cmp "$scratch/first.sarif" "$scratch/cached.sarif"
}

# ordinary_specs lists the shipped specs that state no proof and are not in large_specs.
ordinary_specs() {
	grep -rL --include '*.yaml' '^prove:' specs | sort | grep -vxFf <(printf '%s\n' "${large_specs[@]}")
}
