// Tests the computations behind the pictures of a report, without a browser.

import assert from "node:assert/strict";
import test from "node:test";

import { layOut } from "../../tools/report/bars.js";
import { Logs } from "../../tools/report/logs.js";
import { groupByFault } from "../../tools/report/losses.js";
import { faultsOf } from "../../tools/report/nemesis.js";
import { readable } from "../../tools/report/output.js";
import { measuresOf } from "../../tools/report/series.js";

const instant = (position) => ({ position, at_s: position });
const bar = (begin, end, rank, role = "context") => ({ begin: instant(begin), end: end && instant(end), rank, role });

test("bars keep the order of their ends, and each point lies in its bar", () => {
  const bars = [bar(1, 6, 2), bar(2, 3, 1), bar(4, null, 3), bar(5, 900, 0, "blamed")];
  const { spans, ordered, bands, stops } = layOut(bars, [{ from: 3.5, until: 1000 }], () => 100);
  assert.ok(stops.every((stop, i) => i === 0 || (stop.x > stops[i - 1].x && stop.at_s >= stops[i - 1].at_s)));
  for (const { begin, point, end } of spans) {
    assert.ok(begin.x < point.x && (!end || (point.x < end.x && end.x - begin.x >= 100)));
  }
  assert.ok(ordered.every((span, i) => i === 0 || span.point.x > ordered[i - 1].point.x));
  assert.ok(spans[1].end.x < bands[0].begin.x && bands[0].begin.x < spans[2].begin.x);
  assert.equal(bands[0].end, undefined);
});

test("a lost write belongs to the fault during which it was acknowledged, or else to the next", () => {
  const faults = [
    { from: 2, until: 3 },
    { from: 5, until: 5 },
  ];
  assert.deepEqual(
    groupByFault([1, 1.5, 2.5, 4, 6], faults).map(({ fault, relation, count }) => [fault?.from, relation, count]),
    [
      [2, "before", 2],
      [2, "during", 1],
      [5, "before", 1],
      [undefined, "after", 1],
    ],
  );
});

test("a log conflicts only with what was committed", () => {
  const change = (event, lane, commit, from, terms) => [event, event, lane, 1, commit, from, terms, terms];
  const logs = new Logs([
    change(1, 0, 1, 1, [1, 2]),
    change(2, 1, 1, 1, [1, 3]),
    change(3, 0, 2, 3, []),
    change(4, 0, 1, 2, [3]),
  ]);
  assert.deepEqual(
    logs.after(3)[0].entries.map(({ term }) => term),
    [1, 2],
  );
  assert.equal(logs.conflict(2, [1], 1), undefined);
  assert.equal(logs.conflict(3, [1], undefined), undefined, "a follower may hold an uncommitted entry");
  assert.equal(logs.conflict(3, [1], 1).index, 2);
  assert.deepEqual(
    logs.historyOf(2, [{ identity: 2 }, { identity: 3 }], 4).map(({ what }) => what),
    ["has", "has", "commits", "overwrites it with"],
  );
});

test("what leaves its level comes before what is merely large or grows steadily", () => {
  const series = (name, kind, lane, value) => ({
    name,
    kind,
    lane,
    values: Array.from({ length: 101 }, (_, i) => value(i)),
  });
  const list = [
    series("applied", "field", 0, (i) => 1e6 * i),
    series("size", "field", 0, (i) => 1e9 + (i % 2)),
    series("retries", "counter", -1, (i) => 50 * Math.max(i - 30, 0)),
    series("queue", "field", 0, (i) => (i < 30 ? i % 3 : 1000)),
    series("queue", "field", 1, (i) => (i < 30 ? i % 3 : 3000)),
  ];
  const run = { series: { interval_s: 1, list }, clients_stop_s: 100, troubled: [{ from: 30 }] };
  Object.assign(run, { nodes: ["n0", "n1"], groups: ["db", "db"], servers: 2 });
  const [queue, retries] = measuresOf(run, true);
  assert.deepEqual(
    queue.lines.map(({ label, values }) => [label, values.at(-1)]),
    [["db (mean of 2)", 2000]],
  );
  assert.deepEqual([retries.title, retries.lines[0].values.at(-1)], ["retries per second", 50]);
  assert.deepEqual(
    measuresOf(run, false)[0].lines.map(({ label }) => label),
    ["n0", "n1"],
  );
});

test("a structured log line begins with its message, and any other stays as it is", () => {
  assert.equal(readable('{"level":"info","ts":"x","caller":"a.go","msg":"elected"}'), 'info  elected  caller="a.go"');
  for (const line of ["plain", '{"msg":"cut', '{"a":1}', '{"msg":"m","id":12345678901234567891}']) {
    assert.equal(readable(line), line);
  }
});

test("nemesis operations become periods", () => {
  const periods = (...ops) =>
    faultsOf(ops.map(([name, value = ""], at_s) => ({ name, value, at_s }))).map((f) => [f.name, f.from, f.until]);
  assert.deepEqual(periods(["start"], ["start"], ["stop"], ["stop"]), [["nemesis", 0, 2]]);
  assert.deepEqual(periods(["kill"], ["start-partition"], ["stop-partition"], ["start"]), [
    ["kill", 0, 3],
    ["partition", 1, 2],
  ]);
  assert.deepEqual(periods(["crash", "n1"], ["boot", "n2"], ["boot", "n1"]), [["crash", 0, 2]]);
});
