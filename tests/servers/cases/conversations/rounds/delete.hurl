POST web/notes text={id}&csrf={{csrf}}
HTTP 303
DELETE web/texts/{id}
