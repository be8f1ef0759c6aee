# Builds the archive and the Debian package for a tag such as v0.1.0, and attaches them to its release.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-24.04
    container: debian:bookworm  # Its glibc is the oldest that the archive supports.
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates gh git
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: tools/package --deb dist
      - name: Try the archive
        run: |
          mkdir /opt/seedbed && tar -xzf dist/*.tar.gz -C /opt/seedbed --strip-components=1
          cd / && /opt/seedbed/bin/seedbed run scenarios/raft/chaos.yaml
      - name: Publish
        run: |
          (cd dist && sha256sum seedbed* >SHA256SUMS)
          gh release create "$GITHUB_REF_NAME" dist/* --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
