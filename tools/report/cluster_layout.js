// Places the servers of the cluster view: on their topology, or else on a circle for each side or group.

const mostOnACircle = 48;

/** Returns a field that gives each server a constant number of its own, which orders them on a ring. */
export function ringPositions(cluster) {
  const valueIn = (state, path) => cluster.fieldsOf(state?.text).get(path);
  for (const path of cluster.paths) {
    const ends = cluster.states.map((states) => {
      const known = [states.find(({ text }) => text), states[states.length >> 1], states.findLast(({ text }) => text)];
      return new Set(known.map((state) => valueIn(state, path)).filter(Boolean));
    });
    const values = ends.flatMap((set) => [...set]);
    const isPosition = values.every((value) => /^\d+$/.test(value)) && new Set(values).size === values.length;
    if (values.length < 3 || !isPosition || ends.some((set) => set.size > 1)) continue;
    return { path, of: ends.map(([value]) => Number(value ?? Number.MAX_VALUE)) };
  }
  return undefined;
}

function gridIn({ x, y, width, height }, members) {
  const columns = Math.min(Math.max(Math.round(Math.sqrt((members * width) / height)), 1), members);
  const [dx, dy] = [width / columns, height / Math.ceil(members / columns)];
  return Array.from({ length: members }, (_, i) => ({
    x: x + (i % columns) * dx,
    y: y + Math.floor(i / columns) * dy,
    width: dx,
    height: dy,
  }));
}

const centreOf = ({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 });

/** Returns the points of a cell's servers, and the distance between neighbours. */
function fillCell(cell, members, isRing) {
  if (members > mostOnACircle && !isRing) {
    const boxes = gridIn({ x: cell.x + 8, y: cell.y + 24, width: cell.width - 16, height: cell.height - 32 }, members);
    return { points: boxes.map(centreOf), distance: Math.min(boxes[0].width, boxes[0].height) * 1.3 };
  }
  const { x, y } = centreOf(cell);
  const ry = members === 1 ? 0 : Math.max(cell.height / 2 - 46, 12);
  const rx = Math.min(Math.max(cell.width / 2 - 48, 12), ry * 1.5);
  const angles = Array.from(
    { length: members },
    (_, i) => (2 * Math.PI * i) / members - (members === 2 ? Math.PI / 2 : 0),
  );
  return {
    points: angles.map((angle) => ({ x: x + rx * Math.sin(angle), y: y + 2 - ry * Math.cos(angle) })),
    distance: members === 1 ? Math.min(cell.width, cell.height) : 2 * Math.min(rx, ry) * Math.sin(Math.PI / members),
  };
}

function onTopology(points, { width, height }) {
  const fit = (axis, size) => {
    const [low, high] = [Math.min, Math.max].map((end) => end(...points.map((point) => point[axis])));
    return (point) => 40 + (high > low ? (point[axis] - low) / (high - low) : 0.5) * (size - 80);
  };
  const [x, y] = [fit(0, width), fit(1, height)];
  const placed = points.map((point) => ({ x: x(point), y: y(point) }));
  return { cells: [], points: placed, distance: Math.sqrt((width * height) / points.length) * 0.7 };
}

/** Returns a point for each server, the labelled cells that hold them, and the distance between neighbours. */
export function layOutCluster({ places, points: topology }, sides, ring, size) {
  if (topology) return onTopology(topology, size);
  const isSplit = sides.some((side) => side > 0);
  const order = sides.map((_, server) => server).sort((a, b) => (ring ? ring.of[a] - ring.of[b] : 0));
  const groups = Map.groupBy(order, (server) => (isSplit ? sides[server] : places[server]));
  const keys = isSplit ? [...groups.keys()].sort((a, b) => a - b) : [...groups.keys()];
  const points = [];
  let distance = Number.POSITIVE_INFINITY;
  const cells = gridIn({ x: 0, y: 0, ...size }, keys.length).map((cell, i) => {
    const members = groups.get(keys[i]);
    const filled = fillCell(cell, members.length, Boolean(ring));
    for (const [k, server] of members.entries()) points[server] = filled.points[k];
    distance = Math.min(distance, filled.distance);
    return { ...cell, label: isSplit ? `side ${keys[i] + 1} of a partition` : keys[i], isSide: isSplit };
  });
  return { cells: cells.length > 1 ? cells : [], points, distance };
}
