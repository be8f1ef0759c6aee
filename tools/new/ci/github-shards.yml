name: @job@
on: [push, pull_request]
jobs:
  @job@:
    runs-on: ubuntu-24.04
    strategy: { fail-fast: false, matrix: { shard: [@indexes@] } }
@container@    env:
      CI_NODE_INDEX: ${{ matrix.shard }}
      CI_NODE_TOTAL: @shards@
      SEEDBED: .seedbed/bin/seedbed
    steps:
      - uses: actions/checkout@v4
@installation@      # Install or build anything else that your tests need here.
      # The journal lets each run go on with the experiments that the previous one has left.
      - uses: actions/cache/restore@v4
        with:
          path: .seedbed-journal
          key: @job@-journal-${{ matrix.shard }}-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: @job@-journal-${{ matrix.shard }}-
@tests@      - uses: actions/cache/save@v4
        if: always()
        with:
          path: .seedbed-journal
          key: @job@-journal-${{ matrix.shard }}-${{ github.run_id }}-${{ github.run_attempt }}
      - uses: actions/upload-artifact@v4
        if: always()
        with: { name: "@job@-results-${{ matrix.shard }}", path: seedbed-results }
  # Only all shards together can tell whether every duty was met.
  @job@-merge:
    needs: @job@
    runs-on: ubuntu-24.04
@container@    env:
      SEEDBED: .seedbed/bin/seedbed
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with: { pattern: @job@-results-*, path: seedbed-results }
@installation@@merge@