import {
  arrow,
  box,
  disk,
  type LabeledShape,
  type LineShape,
  note,
  type ShapeLabel,
  type Shapes,
  type ShapeTone,
  server,
  wire,
} from './shapes.ts';

const evs1 = { name: 'EVS1' };
const evs2 = { name: 'EVS2' };
const serverRow = (y: number, names = ['A', 'B', 'C']) =>
  names.map((name, index) => server(48 + index * 102, y, name));
const marked = (one: LabeledShape, tone: ShapeTone, word: ShapeLabel) =>
  box(one.x, one.y, [...one.lines, word], tone);
const left = (tone: ShapeTone, ...words: ShapeLabel[]) => box(62, 38, [{ name: 'A' }, ...words], tone, 112);
const right = (tone: ShapeTone, ...words: ShapeLabel[]) => box(238, 38, [{ name: 'B' }, ...words], tone, 112);
const withArrow = (from: LabeledShape, to: LabeledShape, heads: 1 | 2 = 1): Shapes => [
  from,
  to,
  arrow(from, to, heads),
];
const split: LineShape = { kind: 'line', from: [99, 2], to: [99, 66], heads: 0, tone: 'bad' };
const square = [
  server(70, 22, 'A'),
  server(230, 22, 'B'),
  server(230, 106, 'C'),
  server(70, 106, 'D'),
] as const;

function withLocalDisk(node: LabeledShape): Shapes {
  const localDisk = disk(node.x, 112, 'quorum');
  return [wire(node, localDisk), node, localDisk];
}

/** Draws the nodes and a shared disk that the first node owns. */
function withSharedDisk(nodes: readonly LabeledShape[], label: ShapeLabel): Shapes {
  const shared = disk(150, 112, label);
  return [...nodes.map((node, index) => wire(node, shared, index === 0 ? 'good' : 'idle')), ...nodes, shared];
}

function partitionedNodes(survives: (index: number) => boolean): readonly LabeledShape[] {
  return serverRow(32).map((node, index) =>
    survives(index) ? marked(node, 'good', 'goesOn') : marked(node, 'bad', 'stops'),
  );
}

function fanOut(from: LabeledShape, to: readonly LabeledShape[]): Shapes {
  return [from, ...to, ...to.filter(({ tone }) => tone !== 'bad').map((one) => arrow(from, one))];
}

function requests(middle: readonly [ShapeTone, ShapeLabel], outer: readonly [ShapeTone, ShapeLabel]): Shapes {
  const hosts = serverRow(104, ['H1', 'H2', 'H3']).map((host, index) =>
    marked(host, ...(index === 1 ? middle : outer)),
  );
  return fanOut(box(150, 20, ['request']), hosts);
}

function maintains(node: LabeledShape, x: number, evs: ShapeLabel): Shapes {
  return withArrow(node, box(x, 116, [evs, 'maintained'], 'good'));
}

/** Diagrams of topologies and failover patterns (T-1 to T-10, Q-1 to Q-4, B-1, E-76, X-4, X-5). */
export const topologyDrawings = {
  wiring: () => {
    const [users, a, b, shared] = [
      box(150, 18, ['users']),
      server(50, 74, 'A'),
      server(250, 74, 'B'),
      disk(150, 130, 'disk'),
    ];
    const wires = [a, b].flatMap((node) => [wire(users, node), wire(node, shared)]);
    return [
      ...wires,
      wire(a, b),
      users,
      a,
      b,
      shared,
      note(150, 64, 'private'),
      note(62, 38, 'public'),
      note(238, 38, 'public'),
    ];
  },
  singleNode: () => withLocalDisk(server(150, 32, 'A')),
  quorumDevice: () => withSharedDisk(serverRow(32), 'quorum'),
  nodeSet: () => serverRow(32).flatMap(withLocalDisk),
  splitDisk: () => [
    ...withSharedDisk(
      partitionedNodes((index) => index === 0),
      'quorum',
    ),
    split,
  ],
  splitMajority: () => [
    ...partitionedNodes((index) => index > 0).flatMap(withLocalDisk),
    { ...split, to: [99, 134] },
  ],
  pairs: () => [...withArrow(square[0], square[1], 2), ...withArrow(square[2], square[3], 2)],
  standby: () => {
    const spare = server(150, 98, 'D', 'idle', 'free');
    return [spare, ...serverRow(22).flatMap((node) => [node, arrow(node, spare)])];
  },
  ring: () => square.flatMap((node, index) => [node, arrow(node, square[index + 1] ?? square[0])]),
  random: () => fanOut(server(150, 30, 'A', 'bad', 'dead'), serverRow(106, ['B', 'C', 'D'])),
  activePassive: () => withArrow(left('good', evs1), right('idle', 'free')),
  activeActive: () => withArrow(left('good', evs1), right('good', evs2), 2),
  failover: () => {
    const [a, b] = [left('bad', 'dead'), right('good', evs1)];
    return [...withSharedDisk([b, a], 'disk'), arrow(a, b)];
  },
  copies: () => {
    const [a, b] = [left('good', { name: 'Exchange' }), right('good', { name: 'Exchange' })];
    const [active, passive] = [disk(a.x, 112, 'active', 'good'), disk(b.x, 112, 'passive')];
    return [wire(a, active), wire(b, passive), a, b, ...withArrow(active, passive), note(150, 99, 'logs')];
  },
  filtering: () => requests(['good', 'answers'], ['idle', 'discards']),
  converged: () => requests(['bad', 'dead'], ['good', { name: '50 %' }]),
  frontEnds: () => {
    const hosts = [server(80, 78, 'H1'), server(220, 78, 'H2')];
    const [a, b] = [server(80, 154, 'A', 'good', evs1), server(220, 154, 'B', 'idle', 'free')];
    return [
      ...fanOut(box(150, 18, ['users']), hosts),
      ...hosts.map((host) => arrow(host, a)),
      wire(a, b),
      a,
      b,
    ];
  },
  upgradeSpare: () => [left('good', evs1, 'old'), right('busy', 'free', 'upgrading')],
  upgradeMove: () => withArrow(left('idle', 'free', 'old'), right('good', evs1, 'fresh')),
  upgradeRest: () => [left('busy', 'free', 'upgrading'), right('good', evs1, 'fresh')],
  maintainedEach: () => [
    ...maintains(left('plain', { name: 'GOexchange' }), 62, evs1),
    ...maintains(right('plain', { name: 'GOexchange' }), 238, evs2),
  ],
  maintainedOne: () => {
    const [a, guest] = [left('plain', { name: 'GOexchange' }), box(162, 116, [evs2, 'ignored'], 'busy')];
    return [wire(a, guest, 'idle'), ...maintains(a, 62, evs1), guest, right('bad', 'dead')];
  },
} satisfies Record<string, () => Shapes>;
