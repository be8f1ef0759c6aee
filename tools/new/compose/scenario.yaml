name: @name@
about: Every service accepts connections again after crashes.
protocol: servers
with:
  project: @project@    # The paths below are relative to this folder.
  warmup: 30s           # It ends early if every service has passed a health check.
  repeat_audit: always  # Use `never` if your final commands change what they check.
  server_errors: forbid   # No 5xx and no database deadlock without a fault.
  leaks: forbid           # No socket, thread or transaction is kept for each failed call.
  latest_date: @latest@   # Until then, no certificate, login or data is meant to expire.
groups: @groups@
duration: 45s
clocks: { start: @start@ }    # The date that programs see. Certificates must be valid on it.
workload: { kind: commands, folder: @tests@ }
slo: { amplification: 50 }    # The most retries for each request during an outage.
chaos:
  - { every: 4s..6s, crash: random, for: 1s }    # A power failure loses unsynced data.
  - { every: 4s..6s, sigkill: random, for: 1s }    # kill -9
