// Tests the view of the cluster in a browser.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";

import { described } from "../../tools/report/text.js";
import { openReport, reportOf, seedbed, written } from "./reports.js";

const seed = Number(process.env.SEED ?? 156);

/** A linear congruential generator of whole numbers below a bound. */
function generator(state) {
  return (bound) => {
    state = (state * 48271) % 2147483647;
    return state % bound;
  };
}

/** Goes to an event by the address, and returns what the table and the picture show. */
const viewAfter = (page, event) =>
  page.evaluate(`(() => {
    history.replaceState(null, "", "#event=${event}");
    dispatchEvent(new Event("hashchange"));
    const all = (selector, from = document) => [...from.querySelectorAll(selector)];
    const headings = all(".facts thead th").map((cell) => cell.textContent);
    const rows = all(".facts tbody tr").map((row) => all("[title]", row).map((cell, i) => [headings[i], cell.title]));
    return {
      servers: rows.map(Object.fromEntries),
      inFlight: all(".in-flight:not(.dropped) title").map((title) => title.textContent.replace(/^\\S+ /, "")),
      clock: document.querySelector(".clock").textContent,
    };
  })()`);

const nanosecondsOf = (text) => Number.parseFloat(text) * { ns: 1, us: 1e3, ms: 1e6, s: 1e9 }[/[a-z]+$/.exec(text)[0]];

/** No handler runs on a server that is down, and the view marks a message to it as dropped. */
const isDown = (node, at) => node === "n2" && at >= 2.2e9 && at < 2.6e9;

/** Returns the handlers of a text trace, and its messages with the event that precedes each. */
function readTrace(text) {
  const [handlers, messages] = [[], []];
  let event = 0;
  for (const line of text.split("\n")) {
    const step = /^#(\d+) +(\S+)s +(\S+) +(\w+)/.exec(line);
    event = step ? Number(step[1]) : event;
    if (["message", "timer"].includes(step?.[4])) handlers.push({ event, node: step[3], at: Number(step[2]) * 1e9 });
    const sent = /^ +(\S+)s +(\S+) -> (\S+) .* {2}([\d.]+[a-z]+)$/.exec(line);
    if (!sent || sent[2] === sent[3]) continue;
    messages.push({
      event,
      to: sent[3],
      way: `from ${sent[2]} to ${sent[3]}`,
      due: Number(sent[1]) * 1e9 + nanosecondsOf(sent[4]),
    });
  }
  return {
    handlers: handlers.filter(({ node, at }) => !isDown(node, at)),
    messages: messages.filter(({ to, due }) => !isDown(to, due)),
  };
}

for (const protocol of ["raft", "paxos", "gossip", "chord", "saga", "two_phase_commit"]) {
  test(`${protocol}: at 100 random moments, the view agrees with the text trace (seed ${seed})`, async (t) => {
    const faults = "[{at: 1s, partition: [[n1], [n2, n3, n4]], for: 1s}, {at: 2.2s, crash: n2, for: 400ms}]";
    const plain = readFileSync(`scenarios/${protocol}/swarm.yaml`, "utf8").replace(
      /^(swarm|nodes|spares|duration|settle):.*(\n[ #].*)*/gm,
      "",
    );
    const file = written(`${protocol}.yaml`, `${plain}\nnodes: 4\nduration: 3s\nsettle: 1s\nchaos: ${faults}\n`);
    const run = ["run", file, "--seed", String(seed)];
    const { handlers, messages } = readTrace(seedbed(...run, "--trace", "-"));
    const page = await openReport(t, run.join(" "));
    const random = generator(seed);
    const seen = new Set();
    for (let i = 0; i < 100; ++i) {
      const { event, at } = handlers[random(handlers.length)];
      const { servers, inFlight, clock } = await viewAfter(page, event);
      assert.ok(clock.endsWith(`after event ${event}`), clock);
      const states = seedbed(...run, "--in-process", "--state-after", String(event)).split("\n");
      assert.equal(servers.length, 4);
      for (const { server, condition, side, role = "", epoch, ...fields } of servers) {
        const line = states.find((state) => state.startsWith(`${server} `));
        const { name, fields: expected } = described(line.slice(server.length));
        assert.equal(condition === "down" ? "down" : role, name, `event ${event}: ${line}`);
        for (const [path, value] of condition === "up" ? Object.entries(fields) : []) {
          assert.equal(value, new Map(expected).get(path), `event ${event}: ${path} of ${line}`);
        }
        if (new Map(expected).has("current_term")) assert.equal(epoch, new Map(expected).get("current_term"));
        assert.equal(side, at > 1e9 && at < 2e9 ? (server === "n1" ? "1" : "2") : undefined, `event ${event}`);
        seen.add(condition).add(side);
      }
      // The trace rounds its times to microseconds.
      const ways = (margin) => messages.filter((m) => m.event <= event && m.due > at + margin).map(({ way }) => way);
      for (const way of ways(2000)) assert.ok(inFlight.includes(way), `event ${event} lacks a message ${way}`);
      for (const way of inFlight) assert.ok(ways(-2000).includes(way), `event ${event} has a message ${way}`);
      if (inFlight.length > 0) seen.add("in flight");
    }
    for (const kind of ["up", "2", "in flight"]) assert.ok(seen.has(kind), `no moment had "${kind}"`);
  });
}

test("Chord shows its ring in order, and as two rings during a partition", async (t) => {
  const page = await openReport(t, "run scenarios/chord/partition.yaml", { hash: "#time=3.9" });
  const { names, successors } = await page.evaluate(`(() => {
    const box = document.querySelector(".cluster svg");
    const angleOf = (server) => {
      const { e, f } = server.transform.baseVal[0].matrix;
      return Math.atan2(e - box.clientWidth / 2, 200 - f);
    };
    const clockwise = [...box.querySelectorAll(".server")].sort((a, b) => angleOf(a) - angleOf(b));
    const rows = [...document.querySelectorAll(".facts tbody tr")].map((row) => row.innerText.match(/n\\d+/g).slice(0, 2));
    return { names: clockwise.map((server) => server.querySelector(".name").textContent), successors: Object.fromEntries(rows) };
  })()`);
  assert.equal(names.length, 10);
  for (const [i, name] of names.entries()) assert.equal(successors[name], names[(i + 1) % 10]);
  assert.equal((await page.texts(".cluster .side")).length, 0);
  await page.evaluate("location.hash = '#time=9'");
  await page.frame();
  assert.equal((await page.texts(".cluster .side")).length, 2);
  assert.equal(await page.evaluate("document.querySelector('.arrows').getAttribute('d').split('Q').length - 1"), 10);
});

test("a rumour stays on its side of a partition, and then reaches every server", async (t) => {
  const page = await openReport(t, "run scenarios/gossip/partitions.yaml");
  assert.match(await page.text(".cluster-key"), /key \d+: .*not seen \(5\)/);
  await page.enter("document.querySelector('.player input')", 10_000, "input");
  assert.match(await page.text(".cluster-key"), /key \d+: seen \(10\)/);
});

for (const [protocol, state] of [
  ["two_phase_commit", /working|prepared|voting|telling|committed/],
  ["saga", /\d: (performed|step-done)/],
]) {
  test(`${protocol} shows one transaction at each participant`, async (t) => {
    const page = await openReport(t, `run scenarios/${protocol}/calm.yaml --set duration=3s`);
    const captions = (await page.texts(".server .caption")).filter(Boolean);
    assert.match(await page.text(".cluster-key"), /key [nc]\d[@#]/);
    assert.match(String(captions), state);
  });
}

test("playing moves the moment of every picture, and a step selects an event", async (t) => {
  const page = await openReport(t, "run scenarios/raft/under-faults.yaml --set duration=12s");
  const time = async () => Number.parseFloat(await page.text(".clock"));
  const marks = () => page.evaluate("[...document.querySelectorAll('.moment')].map((line) => line.style.left)");
  const [before, placesBefore] = [await time(), await marks()];
  await page.clickOn(".play");
  while ((await time()) < before + 0.01) await page.frame();
  await page.clickOn(".play");
  const paused = await time();
  await page.frame();
  assert.equal(await time(), paused);
  assert.ok(placesBefore.length > 2);
  for (const [i, place] of (await marks()).entries()) assert.notEqual(place, placesBefore[i]);
  await page.clickOn("[aria-label='Next event']");
  const [, event] = /after event (\d+)/.exec(await page.text(".clock"));
  assert.match(await page.text("aside"), new RegExp(`event ${Number(event).toLocaleString("en-US")}\\.`));
  assert.ok((await time()) >= paused);
});

test("a pause, a cut link, regions and a topology are drawn", async (t) => {
  const chaos = "[{at: 1s, pause: n1, for: 1s}, {at: 1s, cut: [n2, n3], for: 1s}]";
  const file = (name, network) => written(name, `protocol: raft\nnodes: 5\nduration: 3s\nchaos: ${chaos}\n${network}`);
  const page = await openReport(t, `run ${file("ring.yaml", "network: { topology: ring }")}`);
  const segments = (name) =>
    page.evaluate(`document.querySelector(".cluster .${name}").getAttribute("d").split("M").length - 1`);
  assert.deepEqual(await page.texts(".server.paused .name"), ["n1"]);
  assert.deepEqual([await segments("links"), await segments("cuts")], [4, 4]);
  const regions = await openReport(t, "run scenarios/raft/wide-area.yaml --set duration=1s --set chaos=[]");
  assert.equal((await regions.texts(".cluster .place")).length, 3);
});

test("a protocol that declares nothing has a view too", async (t) => {
  const page = await openReport(t, "run scenarios/vr/calm.yaml --set duration=2s");
  assert.match(await page.text(".cluster-key"), /role: .*primary \(1\)/);
  assert.ok((await page.texts(".facts thead th")).length > 5);
});

test("a thousand servers are all drawn, and a frame takes little CPU time", async (t) => {
  const command = "run scenarios/papers/gossip/rounds-push-1000.yaml";
  assert.ok(readFileSync(reportOf(command)).length < 10e6);
  const page = await openReport(t, command, { hash: "#time=0", measured: true });
  const busy = async () =>
    (await page.send("Performance.getMetrics")).metrics.find(({ name }) => name === "TaskDuration").value;
  const loading = await busy();
  assert.equal((await page.texts(".server")).length, 1000);
  const frames = 100;
  await page.evaluate(`(async () => {
    const slider = document.querySelector(".player input");
    slider.scrollIntoView();
    for (let i = 1; i <= ${frames}; ++i) {
      slider.value = (i * slider.max) / ${frames};
      slider.dispatchEvent(new Event("input"));
      await new Promise(requestAnimationFrame);
    }
  })()`);
  const frame = ((await busy()) - loading) / frames;
  t.diagnostic(`opening takes ${loading.toFixed(2)} s of CPU time, and a frame ${(1000 * frame).toFixed(1)} ms`);
  assert.ok(loading < 2 && frame < 1 / 30, `${loading} s and ${frame} s`);
  assert.match(await page.text(".cluster-key"), /\(1,000\)/, "in the end, all have the rumour");
});
