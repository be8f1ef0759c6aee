services:
  holder:
    image: host
    volumes: ["v:/v"]
    command: flock /v/lock sleep 99
  waiter:
    image: host
    volumes: ["v:/v"]
    depends_on: [holder]
    command: flock /v/lock sh -c "echo got; sleep 99"
volumes: { v: }
