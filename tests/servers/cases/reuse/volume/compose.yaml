services:
  reader:
    image: a
    command: python3 -SB /common/look.py
    volumes: ["./common:/common"]
  writer:
    image: a
    command: sh -c "sleep 1; rm /common/file; sleep 99"
    volumes: ["./common:/common"]
