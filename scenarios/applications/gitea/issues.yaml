name: gitea
about: Gitea keeps every issue that it has accepted from a user who has logged in.
protocol: servers
with: { needs: { gitea: micromamba install -c conda-forge gitea=1.25 }, server_errors: forbid }
groups:
  - name: git
    env: { GITEA_WORK_DIR: /data }
    install: >-
      printf '[database]\nDB_TYPE=sqlite3\n[security]\nINSTALL_LOCK=true\n[server]\nDISABLE_SSH=true\n[indexer]\nISSUE_INDEXER_TYPE=db\n' >app.ini &&
      gitea -c app.ini migrate
    command: gitea -c /data/app.ini web
duration: 15s
workload:
  kind: http
  setup: |
    POST http://git:3000/user/sign_up user_name=ann&email=ann@example.com&password=seedbed-test&retype=seedbed-test
    HTTP 303
    POST http://ann:seedbed-test@git:3000/api/v1/user/repos {"name": "plans", "private": true}
  login: |
    POST http://git:3000/user/login user_name=ann&password=seedbed-test
    HTTP 303
    GET http://git:3000/ann/plans/issues/new
    HTTP 200
    [Captures]
    csrf: xpath "string(//input[@name='_csrf']/@value)"
  requests: |
    POST http://git:3000/ann/plans/issues/new _csrf={{csrf}}&title=plan-{id}
    HTTP 200
    [Captures]
    issue: jsonpath "$.redirect"
  verify: |    # The search also finds an issue whose creation was refused.
    GET http://git:3000{{issue}}/info
    GET http://git:3000/ann/plans/issues/search?q=plan-{id}
chaos: [{ at: 6s, sigkill: git, for: 1s }]
