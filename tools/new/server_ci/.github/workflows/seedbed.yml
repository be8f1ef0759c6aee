# Set the repository variable SEEDBED_ARCHIVE (Settings > Secrets and variables > Actions) to the URL of
# a Seedbed archive, seedbed-VERSION-linux-x86_64.tar.gz.
name: seedbed
on: [push, pull_request]
jobs:
  seedbed:
    runs-on: ubuntu-24.04
    container: debian:bookworm
    env:
      SEEDBED_ARCHIVE: ${{ vars.SEEDBED_ARCHIVE }}
    steps:
      - run: apt-get update
      # Install or build your server here. Seedbed names any program in `needs` that is missing.
      - run: apt-get install -y --no-install-recommends ca-certificates curl @needs@
      - uses: actions/checkout@v4
      - run: mkdir .seedbed && curl -fsSL "$SEEDBED_ARCHIVE" | tar -xz -C .seedbed --strip-components=1
      - run: .seedbed/bin/seedbed sweep scenario.yaml --seeds 1..10
