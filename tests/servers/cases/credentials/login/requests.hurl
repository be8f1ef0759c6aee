POST http://api/notes/{id}?sid={{sid}}
[BasicAuth]
tester: S3CRT-basic-8812
HTTP 201
