about: A service writes through its image's link to /dev/stderr. No test command calls it.
protocol: servers
groups:
  - name: app
    image: ./image.tar
    command: [/bin/sh, -ec, 'echo a >>/error.log; echo b >/dev/stdout; exec sleep 99']
duration: 3s
workload: { kind: commands, folder: tests }
progress: off
