protocol: servers
groups:
  - name: pay
    like: stub
    aliases: [api.example.com]
    responses: { POST /v1/refunds: 404, POST /v1/charges: '201 {"id": "ch_{unique}"}' }
  - { name: mail, like: smtp, aliases: [smtp.example.com] }
  - { name: api, command: "python3 -SB outside.py https://api.example.com/v1/charges" }
duration: 4s
workload: { kind: http, requests: "POST api/{id}", within: 3s, linger: 1s, exactly_once: pay }
