#!/bin/sh
# headers.sh BUILD COMPILER: installs that build, and includes every header that a release has installed.
set -eu

prefix=$(mktemp -d)
trap 'rm -rf "$prefix"' EXIT
cmake --install "$1" --prefix "$prefix" >/dev/null

sed -n 's/^[0-9.]* //p' cmake/releases.txt | while read -r commit; do
  git ls-tree -r --name-only "$commit" -- sim protocols/protocol.h protocols/raft
done | grep '\.h$' | sort -u >"$prefix/headers"
[ -s "$prefix/headers" ] || { echo "git does not have the releases" && exit 77; }

# sim/base/poison.h forbids names that other headers use, so it comes last.
{ grep -vx sim/base/poison.h "$prefix/headers" && echo sim/base/poison.h; } |
  sed 's/.*/#include "&"/' >"$prefix/all.cpp"
cd "$prefix"
"$2" -std=c++20 -E -Iinclude/seedbed all.cpp >/dev/null
echo "$(wc -l <headers) headers can be included"
