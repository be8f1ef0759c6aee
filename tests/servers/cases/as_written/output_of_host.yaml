about: A service writes through its own link to /dev/stderr. No test command calls it.
protocol: servers
groups:
  - name: app
    command: [/bin/sh, -ec, 'ln -sf /dev/stderr log; echo a >>log; echo b >/dev/stdout; exec sleep 99']
duration: 3s
workload: { kind: commands, folder: tests }
progress: off
