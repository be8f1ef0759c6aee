name: @name@
about: Every service accepts connections again after crashes.
protocol: servers
with:
  project: @project@    # The paths below are relative to this folder.
  warmup: 30s           # It ends early if every service has passed a health check.
  repeat_audit: always  # Use `never` if your final commands change what they check.
groups: @groups@
duration: 45s
clocks: { start: @start@ }    # The date that programs see. Certificates must be valid on it.
workload: { kind: commands, folder: @tests@ }
chaos:
  - { every: 4s..6s, crash: random, for: 1s }    # A power failure loses unsynced data.
  - { every: 4s..6s, sigkill: random, for: 1s }    # kill -9
