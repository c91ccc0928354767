import { createRequire } from 'node:module';
import type { ELK, ElkExtendedEdge, ElkNode, LayoutOptions } from 'elkjs';
import type { AnyStateMachine } from 'xstate';
import {
  type ChartLabels,
  createChartLabels,
  estimateTextWidth,
  LINE_HEIGHT,
  STATE_LINE_LENGTH,
  type TextLookup,
  wrapText,
} from '../../src/app/play/inspector/chart-labels.ts';
import {
  type Arrow,
  type Diagram,
  type Point,
  SIDEBAR_WIDTH,
  type StateBox,
  type Statechart,
  type TransitionDefinition,
} from '../../src/app/play/inspector/statechart.ts';
import { readStateTree, readTransitions, type StateTree } from './statechart-definition.ts';

type Connection = Pick<Arrow, 'source' | 'target' | 'transitions' | 'isSecondary'>;

const elk = new (createRequire(import.meta.url)('elkjs/lib/elk.bundled.js'))() as ELK;

/** A state with at least this many incoming arrows is a common exit, such as Stopped. */
const COMMON_EXIT_ARROWS = 6;

const SHARED_OPTIONS: LayoutOptions = {
  'elk.algorithm': 'layered',
  'elk.direction': 'DOWN',
  'elk.json.shapeCoords': 'ROOT',
  'elk.json.edgeCoords': 'ROOT',
  'elk.padding': '[top=2,left=2,bottom=2,right=2]',
  'elk.layered.nodePlacement.strategy': 'NETWORK_SIMPLEX',
  'elk.layered.thoroughness': '30',
};

const spacing = (layers: number, nodes: number, edges: number): LayoutOptions => ({
  'elk.layered.spacing.nodeNodeBetweenLayers': String(layers),
  'elk.layered.spacing.edgeNodeBetweenLayers': '9',
  'elk.layered.spacing.edgeEdgeBetweenLayers': String(edges),
  'elk.spacing.nodeNode': String(nodes),
  'elk.spacing.edgeNode': String(edges + 2),
  'elk.spacing.edgeEdge': String(edges),
  'elk.spacing.edgeLabel': '4',
});

/** The options for the whole diagram and for states that have children. */
interface Style {
  readonly root: LayoutOptions;
  readonly nested: LayoutOptions;
}

const DETAILED: Style = {
  root: { ...spacing(10, 12, 8), 'elk.hierarchyHandling': 'INCLUDE_CHILDREN' },
  nested: spacing(10, 12, 8),
};

/** The styles for small diagrams, starting with the lowest one that has the straightest arrows. */
const SMALL_STYLES: readonly Style[] = ['RIGHT', 'DOWN'].flatMap((direction) =>
  ['NETWORK_SIMPLEX', 'SIMPLE'].map((placement) => ({
    root: { ...spacing(22, 12, 5), 'elk.layered.nodePlacement.strategy': placement },
    nested: { ...spacing(16, 8, 5), 'elk.direction': direction },
  })),
);

const topLevel = (path: string): string => path.split('.')[0] ?? '';
const listPaths = ({ children }: StateTree): readonly string[] =>
  children.flatMap((child) => [child.path, ...listPaths(child)]);

/** Returns the ancestors of two states that are siblings, so that an arrow does not cross a state's border. */
function toSiblings(source: string, target: string): readonly [string, string] {
  const [from, to] = [source.split('.'), target.split('.')];
  const depth = from.findIndex((key, index) => key !== to[index]) + 1;
  return [from.slice(0, depth).join('.'), to.slice(0, depth).join('.')];
}

const nodeId = (path: string): string => `#${path}`;

/** Returns the size that fits the label in every language. */
function measure(texts: readonly (readonly string[])[]): { width: number; height: number } {
  return {
    width: Math.max(...texts.flat().map(estimateTextWidth)),
    height: Math.max(...texts.map((lines) => lines.length)) * LINE_HEIGHT,
  };
}

function toElkNode(state: StateTree, languages: readonly ChartLabels[], options: LayoutOptions): ElkNode {
  const id = nodeId(state.path);
  if (state.children.length > 0)
    return {
      id,
      children: state.children.map((child) => toElkNode(child, languages, options)),
      layoutOptions: { ...options, 'elk.padding': '[top=22,left=6,bottom=6,right=6]' },
    };
  const { width, height } = measure(
    languages.map((labels) => wrapText(labels.state(state.path), STATE_LINE_LENGTH)),
  );
  return { id, width: Math.max(64, width + 12), height: height + 8 };
}

/** Merges the transitions that connect the same two states. `endsOf` returns the pairs that one connects. */
function connect(
  transitions: readonly TransitionDefinition[],
  endsOf: (transition: TransitionDefinition) => readonly (readonly [string, string])[],
): readonly Connection[] {
  const merged = new Map<string, Connection>();
  for (const [index, transition] of transitions.entries())
    for (const [source, target] of endsOf(transition)) {
      const key = `${source}>${target}`;
      const indexes = new Set([...(merged.get(key)?.transitions ?? []), index]);
      merged.set(key, { source, target, transitions: [...indexes], isSecondary: false });
    }
  return [...merged.values()];
}

/** Marks machine-wide transitions and the arrows to common exits, but leaves each state a way in. */
function markSecondary(
  connections: readonly Connection[],
  transitions: readonly TransitionDefinition[],
): readonly Connection[] {
  const isMachineWide = (one: Connection) =>
    one.transitions.every((index) => transitions[index]?.source === '');
  return connections.map((connection) => {
    const incoming = connections.filter(({ target }) => target === connection.target);
    const declared = incoming.filter((one) => !isMachineWide(one));
    const isSecondary = isMachineWide(connection)
      ? declared.length > 0 || connection !== incoming[0]
      : declared.length >= COMMON_EXIT_ARROWS;
    return { ...connection, isSecondary };
  });
}

function listBoxes({ children = [] }: ElkNode): readonly StateBox[] {
  return children.flatMap((child) => {
    const [x = 0, y = 0, width = 0, height = 0] = [child.x, child.y, child.width, child.height].map((value) =>
      Math.round(value ?? 0),
    );
    const hasChildren = (child.children ?? []).length > 0;
    return [{ path: child.id.slice(1), x, y, width, height, hasChildren }, ...listBoxes(child)];
  });
}

const toPoint = ({ x = 0, y = 0 }: { x?: number; y?: number }): Point => [Math.round(x), Math.round(y)];

/**
 * Lays out one diagram. Every edge is passed to ELK in the order in which its states are defined, so the
 * diagram reads from top to bottom like the definition. Unlabeled arrows in opposite directions share a line.
 */
async function layOut(
  tree: StateTree,
  connections: readonly Connection[],
  languages: readonly ChartLabels[],
  style: Style,
  labelSize?: (connection: Connection) => { width: number; height: number },
): Promise<Diagram> {
  const order = listPaths(tree);
  const isReversed = ({ source, target }: Connection) => order.indexOf(source) > order.indexOf(target);
  const endsOf = (one: Connection) => (isReversed(one) ? [one.target, one.source] : [one.source, one.target]);
  const edgeId = (one: Connection) =>
    (labelSize === undefined ? endsOf(one) : [one.source, one.target]).join('>');
  const edges = new Map<string, ElkExtendedEdge>();
  for (const connection of connections) {
    const [source = '', target = ''] = endsOf(connection).map(nodeId);
    const id = edgeId(connection);
    const labels =
      labelSize === undefined
        ? []
        : [{ text: id, ...labelSize(connection), layoutOptions: { 'elk.edgeLabels.inline': 'true' } }];
    const layoutOptions = { 'elk.layered.priority.straightness': connection.isSecondary ? '0' : '5' };
    if (!edges.has(id) || !connection.isSecondary)
      edges.set(id, { id, sources: [source], targets: [target], labels, layoutOptions });
  }
  const graph: ElkNode = await elk.layout({
    id: 'root',
    layoutOptions: { ...SHARED_OPTIONS, ...style.root },
    children: tree.children.map((state) => toElkNode(state, languages, style.nested)),
    edges: [...edges.values()],
  });
  const arrows = connections.map((connection): Arrow => {
    const edge = graph.edges?.find(({ id }) => id === edgeId(connection));
    const points = (edge?.sections ?? []).flatMap(({ startPoint, bendPoints = [], endPoint }) =>
      [startPoint, ...bendPoints, endPoint].map(toPoint),
    );
    const [label] = edge?.labels ?? [];
    return {
      ...connection,
      points: isReversed(connection) ? points.toReversed() : points,
      ...(label === undefined
        ? {}
        : {
            label: toPoint({
              x: (label.x ?? 0) + (label.width ?? 0) / 2,
              y: (label.y ?? 0) + (label.height ?? 0) / 2,
            }),
          }),
    };
  });
  return {
    width: Math.ceil(graph.width ?? 0),
    height: Math.ceil(graph.height ?? 0),
    boxes: listBoxes(graph),
    arrows,
  };
}

/** Returns the first layout that fits the sidebar, or else the narrowest one. */
async function layOutNarrow(
  tree: StateTree,
  connections: readonly Connection[],
  languages: readonly ChartLabels[],
): Promise<Diagram> {
  const tried: Diagram[] = [];
  for (const style of SMALL_STYLES) {
    const diagram = await layOut(tree, connections, languages, style);
    if (diagram.width <= SIDEBAR_WIDTH) return diagram;
    tried.push(diagram);
  }
  return tried.reduce((narrowest, diagram) => (diagram.width < narrowest.width ? diagram : narrowest));
}

/** Lays out a machine's diagrams so that their labels fit in each of the languages. */
export async function layOutStatechart(
  machine: AnyStateMachine,
  lookups: readonly TextLookup[],
): Promise<Statechart> {
  const languages = lookups.map((lookUp) => createChartLabels(machine.id, lookUp));
  const tree = readStateTree(machine.root);
  const transitions = readTransitions(machine);
  // A small diagram repeats each machine-wide transition for every top-level state in which it applies.
  const layOutSmall = (states: StateTree, boxOf: (path: string) => string) => {
    const connections = connect(transitions, ({ source, from, target }) =>
      (source === '' ? from.map(topLevel) : [source])
        .map((path) => toSiblings(boxOf(path), boxOf(target)))
        .filter(([a, b]) => a !== b),
    );
    return layOutNarrow(states, markSecondary(connections, transitions), languages);
  };
  const anyState = transitions.some(({ source }) => source === '') ? [{ path: '', children: [] }] : [];
  return {
    machine: machine.id,
    transitions,
    outline: await layOutSmall(
      { ...tree, children: tree.children.map(({ path }) => ({ path, children: [] })) },
      topLevel,
    ),
    compact: await layOutSmall(tree, (path) => path),
    detailed: await layOut(
      { ...tree, children: [...anyState, ...tree.children] },
      connect(transitions, ({ source, target }) => [[source, target]]),
      languages,
      DETAILED,
      (connection) => {
        const merged = connection.transitions.flatMap((index) => transitions[index] ?? []);
        const { width, height } = measure(languages.map((labels) => labels.arrowLines(merged)));
        return { width: width + 6, height };
      },
    ),
  };
}
