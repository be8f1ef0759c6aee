GET web/search/n{id}
HTTP 200
[Asserts]
jsonpath "$.hits" count == 1
