protocol: servers
with: { env: { FLAW: none } }
groups: [{ name: web, command: python3 -SB notes.py }]
duration: 8s
chaos: [{ at: 2s, sigkill: web, for: 100ms }]
workload:
  kind: http
  within: 5s
  setup: curl -d user=ann{id} http://web/signup
  login: |
    GET http://web/login
    HTTP 200
    [Captures]
    csrf: xpath "string(//input[@name='csrf']/@value)"

    POST http://web/login
    [Form]
    user: ann{id}
    csrf: {{csrf}}
    HTTP 303
  requests: |
    POST http://web/notes text=n{id}&csrf={{csrf}}
    HTTP 303
    [Captures]
    page: header "Location"
    number: header "Location" regex /(\d+)$/
