#!/usr/bin/env bash
# Lists the files of the repository that a release archive contains: the manual, the specs,
# and every file to which one of their pages links.
set -euo pipefail
cd "$(dirname "$0")/.."

# links prints the targets of the relative links in the pages among the files on its input.
links() {
	grep '\.md$' | grep -v testdata/ | tr '\n' '\0' | xargs -0 grep -HEo '\]\([^):# ]+[)# ]' |
		sed -E 's|[^/]*\.md:\]\(||; s|.$||' | sort -u
}

files=$(git ls-files --error-unmatch README.md CHANGELOG.md DEVELOPING.md .ci/README.md docs specs 'brokers/*.md' \
	packaging/Containerfile examples/unclean-recovery ':!:specs/*.go')
previous=
while [[ $files != "$previous" ]]; do
	previous=$files
	linked=$(links <<<"$files" | while read -r target; do
		if [[ -f $target ]]; then printf '%s\0' "$target"; fi
	done | xargs -0 git --literal-pathspecs ls-files --)
	files=$(printf '%s\n' "$files" "$linked" | LC_ALL=C sort -u)
done
echo "$files"
