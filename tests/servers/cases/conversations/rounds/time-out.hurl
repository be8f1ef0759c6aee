POST web/notes text={id}&csrf={{csrf}}
HTTP 303
GET web/slow/{id}
