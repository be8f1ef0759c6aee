GET web/texts/{id}
HTTP 404
