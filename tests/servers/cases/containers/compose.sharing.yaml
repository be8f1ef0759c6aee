services:
  writer:
    image: ./image.tar
    command: sh /project/scripts/writer.sh
    volumes: ["state:/v", "./src:/s", /s/own]
  reader:
    image: ./image.tar
    command: sh -c 'sleep 1; cat /v/seed /s/seed /v/d/link | head -5 | xargs; ls /s /s/own | xargs; exec sleep 99'
    volumes: ["state:/v", "./src:/s", /s/own]
volumes: { state: }
