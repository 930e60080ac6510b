#!/usr/bin/env bash
# Confirms that each test fails on Kafka 4.4.0, and that only its own fix makes it pass.
set -euo pipefail
cd "$(dirname "$0")"

# expect FIXES TEST... requires that exactly these tests fail, in their second case, with their own message.
expect() {
	local fixes=$1 output failed
	shift
	output=$(mvn -B test "-Dfix=$fixes" 2>&1) || true
	failed=$(sed -En 's/.* (\w+Test)\.\w+:[0-9]+ (acknowledged a record that|stayed offline after) .*/\1/p' <<<"$output" | sort | paste -sd ' ')
	if [[ $failed != "$*" || $output != *"Tests run: 6, Failures: $#, Errors: 0, Skipped: 0"* || $output == *')[1] '* ]]; then
		printf '%s\n' "$output" "fixes: ${fixes:-none}; expected these tests to fail: ${*:-none}" >&2
		return 1
	fi
	echo "fixes: ${fixes:-none}; failing tests: ${failed:-none}"
}

expect '' DroppedExpansionTest MinIsrOutageTest StaleOffsetsTest
expect stale-offsets DroppedExpansionTest MinIsrOutageTest
expect dropped-expansion MinIsrOutageTest StaleOffsetsTest
expect min-isr-outage DroppedExpansionTest StaleOffsetsTest
expect stale-offsets,dropped-expansion,min-isr-outage
