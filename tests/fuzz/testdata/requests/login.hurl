POST http://a # c
A: b
[Form]
c: d\#
HTTP 200
B: c
[Captures]
t: header "a" regex /(b)/
[Asserts]
jsonpath "$..a[?(@.b == 'c')][0]" count not == 1
PUT http://a/{{t}}
[Options]
variable: a=b
```json
{"a": "{{a}}"}
```
