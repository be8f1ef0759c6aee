openapi: 3.0.0
servers: [{ url: "http://localhost:3000/v1" }]
security: [{ token: [] }]
paths:
  /lists:
    post:
      requestBody: &list
        { content: { application/json: { schema: { $ref: "#/components/schemas/List" } } } }
      responses: { 201: *list }
  /lists/{listId}: { get: {} }
  /lists/{list}/tags/{tag}: { put: {}, get: {} }
  /restart: { post: {} }
components:
  securitySchemes: { token: { type: http, scheme: bearer } }
  schemas:
    List:
      allOf: [{ required: [id, kind],
                properties: { id: { readOnly: true }, kind: { enum: [todo] } } }]
      properties: { title: { type: string }, parent: { $ref: "#/components/schemas/List" } }
