GET web/typo/{id}
HTTP 404
