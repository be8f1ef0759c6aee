// An upload is streamed into a file, which stays open if the client stops before the end.
const fs = require("node:fs");
const http = require("node:http");

function handle(request, response) {
  const file = fs.createWriteStream("/dev/null");
  request.pipe(file).on("finish", () => response.writeHead(201).end());
  if (process.env.FIXED === "yes") request.on("error", () => file.destroy());
}

http.createServer(handle).listen(8080);
