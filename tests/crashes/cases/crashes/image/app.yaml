protocol: servers
groups: [{ name: app, image: host, command: sh /project/work.sh }]
duration: 9s
chaos: [{ every: 200ms, crash: app, for: 10ms }]
disk: { file_system: ext4 }
