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
@tests@      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: @job@-results, path: seedbed-results }
