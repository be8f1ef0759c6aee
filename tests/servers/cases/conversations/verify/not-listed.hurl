GET web/notes
[Asserts]
body not contains "{id}"
