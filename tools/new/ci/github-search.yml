name: @job@
on: [push, pull_request]
jobs:
  @job@:
    runs-on: ubuntu-24.04
@container@    env:
      SEEDBED: .seedbed/bin/seedbed
    steps:
      - uses: actions/checkout@v4
@installation@      # Install or build anything else that your tests need here.
      # The journal lets each run go on with the experiments that the previous one has left.
      - uses: actions/cache/restore@v4
        with:
          path: .seedbed-journal
          key: @job@-journal-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: @job@-journal-
@tests@      - uses: actions/cache/save@v4
        if: always()
        with:
          path: .seedbed-journal
          key: @job@-journal-${{ github.run_id }}-${{ github.run_attempt }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: @job@-results, path: seedbed-results }
