services:
  api:
    image: ./image.tar
    volumes: ["./data:/data", "./app.db:/app.db", "one:/named"]
    command: >
      sh -c 'for f in /data/uploads/a /data/inner /app.db /named/a /data/new/a;
      do echo new >>$$f; done; exec sleep 99'
  web:
    image: ./image.tar
    volumes: [./data/uploads:/u:ro, ./app.db:/s/db, two:/n, ./data/new:/w]
    configs: [i]
    command: sh -c 'sleep 1; echo $$(cat /u/a /i /s/db /n/a /w/a; find /s -type f); exec sleep 99'
configs: { i: { file: data/inner } }
volumes: { one: { name: common }, two: { name: common } }
