// Node.js executes popf for the remainder of floating-point numbers.
require("node:http")
  .createServer((_, response) => {
    let sum = 0;
    for (let i = 0; i < 300000; i++) sum += (i * 1.5) % 7.25;
    console.log(sum, Math.random(), performance.now());
    response.end(`${sum}`);
  })
  .listen(8080);
