GET web/notes
[Asserts]
jsonpath "$[?(@.text == 'n{id}')]" exists
