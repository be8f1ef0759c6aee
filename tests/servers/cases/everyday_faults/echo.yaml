protocol: servers
about: No service is called.
progress: off
groups:
  - { name: db, command: python3 -S echo.py server }
  - { name: busy, command: python3 -S echo.py busy, depends_on: db }
  - { name: idle, command: python3 -S echo.py idle, depends_on: db }
duration: 10s
workload: { kind: commands, folder: tests }
