#!/usr/bin/env bash
# Tags a release that go install can fetch: packaging/release.sh MODULE_PATH VERSION
#
# The tag points to a new child of HEAD in which MODULE_PATH replaces the module path
# "mc". Branches and the working tree do not change, and nothing is pushed.
set -euo pipefail

fail() {
	echo "release.sh: $*" >&2
	exit 2
}

(($# == 2)) || fail "usage: packaging/release.sh MODULE_PATH VERSION"
module=$1 version=$2 number='(0|[1-9][0-9]*)'
[[ $module =~ ^[a-z0-9-]+(\.[a-z0-9-]+)+(/[A-Za-z0-9_~-][A-Za-z0-9._~-]*)+$ ]] ||
	fail "\"$module\" is not a module path; use the form example.com/team/mc"
[[ $version =~ ^v$number\.$number\.$number(-[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?$ ]] ||
	fail "\"$version\" is not a version; use the form v0.1.0"
major=${BASH_REMATCH[1]}
if ((major > 1)); then
	[[ $module == */v$major ]] || fail "Go requires the module path of $version to end in /v$major"
elif [[ $module =~ /v[0-9]+$ ]]; then
	fail "Go allows no version suffix in the module path of $version"
fi

cd "$(dirname "$0")/.."
[[ -z $(git status --porcelain --untracked-files=no) ]] || fail "there are uncommitted changes; commit or stash them"
[[ -z $(git tag --list "$version") ]] || fail "tag $version exists; choose another version"
grep -qE '^module mc[[:space:]]*$' go.mod || fail "HEAD does not declare \"module mc\"; release from main"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
GIT_DIR=$(git rev-parse --absolute-git-dir)
export GIT_DIR GIT_INDEX_FILE=$work/index GIT_WORK_TREE=$work/tree
mkdir "$GIT_WORK_TREE"
cd "$GIT_WORK_TREE"
git read-tree HEAD
git checkout-index --all

# Imports precede the first declaration, so strings in the code stay as they are.
git ls-files -z '*.go' ':!:*testdata/*' >"$work/sources"
xargs -0 sed -i.orig -E "1,/^(func|type|var|const) / s#\"mc(/[^\"]*)?\"([[:space:]]*(//.*)?)\$#\"$module\\1\"\\2#
	/^(func|type|var|const) / s#\"$module#\"mc#" <"$work/sources"
xargs -0 "$(go env GOROOT)/bin/gofmt" -w <"$work/sources"
git ls-files -z go.mod '*/go.mod' |
	xargs -0 sed -i.orig -E "s#^(module |require |replace |[[:space:]]+)mc([/[:space:]]|\$)#\\1$module\\2#"
git add --update
commit=$(git commit-tree -p HEAD -m "Release $version as $module" "$(git write-tree)")
git tag -m "Release $version" "$version" "$commit"
echo "Created tag $version. Publish it with: git push origin $version"
echo "Users can then run: go install $module/cmd/mc@$version"
