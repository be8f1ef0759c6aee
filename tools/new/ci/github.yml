# Set the repository variable SEEDBED_ARCHIVE (Settings > Secrets and variables > Actions) to the URL of
# a Seedbed archive, seedbed-VERSION-linux-x86_64.tar.gz.
name: @job@
on: [push, pull_request]
jobs:
  @job@:
    runs-on: ubuntu-24.04
@container@    env:
      SEEDBED_ARCHIVE: ${{ vars.SEEDBED_ARCHIVE }}
      SEEDBED: .seedbed/bin/seedbed
    steps:
      - uses: actions/checkout@v4
@installation@      # Install or build anything else here. Seedbed names any program in `needs` that is missing.
      - run: mkdir .seedbed && curl -fsSL "$SEEDBED_ARCHIVE" | tar -xz -C .seedbed --strip-components=1
      - run: python3 @script@ 10min
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: @job@-results, path: seedbed-results }
