// A workload and a check for `seedbed crashes`: node crash.mjs STORE run|check
import { readFileSync } from "node:fs";
import stores from "./stores.mjs";

const [name, mode] = process.argv.slice(2);
const store = await stores[name]();
const present = new Set(await store.read());
if (mode === "run") {
  const first = Math.max(0, ...present) + 1;
  for (let n = first; n < first + 10; n++) {
    await store.add(n);
    console.log(n);
  }
} else {
  const lost = readFileSync(0, "utf8")
    .split("\n")
    .filter((line) => /^\d+$/.test(line) && !present.has(Number(line)));
  if (lost.length > 0) console.log(`lost or damaged: ${lost.join(" ")}`);
  process.exitCode = lost.length > 0 ? 1 : 0;
}
process.exit();
