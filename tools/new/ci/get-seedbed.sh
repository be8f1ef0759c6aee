#!/bin/sh
# Unpacks Seedbed into .seedbed/ for a CI job. Run it in the root of the repository.
set -eu

# The URL of seedbed-VERSION-linux-x86_64.tar.gz, or its path in this repository. If this is empty, the
# archive beside this script is used. A URL needs the checksum that `sha256sum` prints for the file.
archive=@archive@
sha256=@sha256@

fail() { printf '%s\n' "$@" >&2 && exit 2; }

if [ -z "$archive" ]; then
  set -- "$(dirname -- "$0")"/seedbed-*.tar.gz
  [ $# -eq 1 ] || fail 'This repository has several archives of Seedbed. Keep only one of:' "$@"
  [ -e "$1" ] || fail 'This job has no archive of Seedbed. Do one of the following:' \
    "  - Commit seedbed-VERSION-linux-x86_64.tar.gz beside $0." \
    "  - In $0, set 'archive' to its URL and 'sha256' to its checksum." \
    'In a checkout of Seedbed, tools/package builds the archive.'
  archive=$1
fi

file=$archive
case $archive in
  *://*)
    [ -n "$sha256" ] || fail "In $0, set 'sha256' to the checksum of $archive."
    file=$(mktemp)
    trap 'rm -f "$file"' EXIT
    curl -fsSL --globoff --retry 3 -o "$file" "$archive" ||
      fail "Cannot download $archive. It must be available without a login."
    ;;
  *) [ -f "$file" ] || fail "$archive is not in the repository. Commit it, or correct $0." ;;
esac

found=$(sha256sum <"$file" | cut -c 1-64)
[ -z "$sha256" ] || [ "$found" = "$(echo "$sha256" | tr A-F a-f)" ] ||
  fail "$archive has the wrong checksum:" "  expected $sha256" "  found    $found" \
    "If you have replaced the archive, set 'sha256' in $0."
tar -tz <"$file" 2>/dev/null | grep '^[^/]*/bin/seedbed$' >/dev/null ||
  fail "$archive is not an archive of Seedbed. If it is in Git LFS, the job must fetch it."

mkdir -p .seedbed
echo '*' >.seedbed/.gitignore
tar -xz -C .seedbed --strip-components=1 <"$file"
.seedbed/bin/seedbed --version
