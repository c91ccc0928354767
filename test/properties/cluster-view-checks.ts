import { expect } from 'vitest';
import {
  type ClusterSnapshot,
  type Disclosure,
  fullDisclosure,
  getClusterSnapshot,
  getLevelDisclosure,
} from '#cluster-view';
import type { NodeId, World } from '#domain';
import { getNlbPhase } from '#domain/selectors';
import { type ChartState, ms, toStatePath } from '#kernel';
import { consoleIds } from '#levels';
import { createSession, type Session } from '#session';
import { layoutWall } from '../../src/app/play/cluster-view/layout-wall.ts';
import { describeActivity } from '../../src/app/play/cluster-view/phase-text.ts';
import { sample } from '../support/sample.ts';

const RESTRICTIONS = (['full', 'alarms', 'none'] as const).map((monitoring) =>
  getLevelDisclosure({ monitoring, tools: consoleIds }, true),
);
const WIDTHS = [350, 420, 600, 1100];

/** Checks the cluster view throughout a run. The costly checks use a sample of the run's worlds. */
export function expectTruthfulClusterView(run: Session): void {
  const worlds = [...listWorlds(run)];
  expect(worlds.length).toBeGreaterThan(run.log().length);
  for (const world of worlds) expectAgreementWithMachines(world);
  const disclosures = [getLevelDisclosure(run.level, true), ...RESTRICTIONS];
  for (const [index, world] of sample(worlds, 4).entries()) {
    for (const disclosure of disclosures) expectNothingRevealed(world, disclosure);
    expectReadableLayout(getClusterSnapshot(world, fullDisclosure), WIDTHS[index % WIDTHS.length] ?? 0);
  }
}

/** Replays a run and yields the world after each command and at each time at which an event is delivered. */
export function* listWorlds(run: Session): Generator<World> {
  const session = createSession({ level: run.level, seed: run.seed });
  const stops = [...run.log(), { at: run.frame().world.now }];
  yield session.frame().world;
  for (const stop of stops) {
    for (let next = session.nextEventAt(); next !== null && next <= stop.at; next = session.nextEventAt()) {
      session.advanceTo(next);
      yield session.frame().world;
    }
    session.advanceTo(ms(stop.at));
    if ('command' in stop) session.submit(stop.command, stop.actor);
    yield session.frame().world;
  }
}

const pathOf = (world: World, chart: string): string => toStatePath(world.charts[chart]?.value ?? '');
const toCamelCase = (state: string): string =>
  state.replace(' ', '').replace(/^./, (first) => first.toLowerCase());

/** Compares the view with the raw statecharts, without using the selectors that the view uses. */
export function expectAgreementWithMachines(world: World): void {
  const { model, recovery, activity } = getClusterSnapshot(world, fullDisclosure);
  const members = (world.charts['membership']?.context['members'] ?? []) as readonly NodeId[];
  const quorumState = pathOf(world, 'quorum');
  const actual = {
    members: model.nodes
      .flatMap(({ id, state }) => (state === 'Up' || state === 'Paused' ? [id] : []))
      .toSorted(),
    owners: model.groups.map(({ id, owner }) => `${id} ${owner}`),
    resources: model.groups
      .flatMap(({ resources }) =>
        resources.map(({ id, state, isWaiting }) => `${id} ${toCamelCase(state)} ${isWaiting}`),
      )
      .toSorted(),
    quorumOwner: model.quorum?.owner ?? null,
    challenge: model.quorum?.challenge?.stage ?? null,
    nlb: [model.nlb?.phase, model.nlb?.hosts.length],
    isMissingHeartbeats:
      recovery?.phases.some(({ id, endedAt }) => id === 'heartbeats' && endedAt === null) === true,
  };
  const expected: typeof actual = {
    members: members.filter((id) => world.entities.node[id]?.clusterMember).toSorted(),
    owners: Object.values(world.entities.group).map(({ id, owner }) => `${id} ${owner}`),
    resources: Object.keys(world.entities.resource)
      .map((id) => [id, pathOf(world, `resource:${id}`)] as const)
      .map(([id, path]) => `${id} ${path.split('.')[0]} ${path.endsWith('.waiting')}`)
      .toSorted(),
    quorumOwner: model.quorum === null ? null : (world.charts['quorum']?.context['owner'] as NodeId | null),
    challenge: quorumState === 'contested' || quorumState === 'mounting' ? quorumState : null,
    nlb: [getNlbPhase(world) ?? undefined, world.nlb?.hosts.length],
    isMissingHeartbeats: pathOf(world, 'membership') === 'suspecting',
  };
  expect(actual, `at ${world.now} ms`).toEqual(expected);
  const times = (recovery?.phases ?? []).flatMap(({ startedAt, endedAt }) =>
    [startedAt ?? [], endedAt ?? []].flat(),
  );
  expect([...times, world.now], `phases at ${world.now} ms`).toEqual(
    [...times, world.now].toSorted((a, b) => a - b),
  );
  expect(activity === null ? '' : describeActivity(world, activity)).toMatch(
    /^(?!.*(?:\{\{|activity\.| {2}| [,.])).*\.$/,
  );
}

/**
 * Erases the facts that no console reports: history, timers, process faults, counters, arbitration and the
 * inner states of resources and groups.
 */
function eraseInternals(world: World): World {
  const erase = (chart: ChartState): ChartState => {
    const [outer = ''] = toStatePath(chart.value).split('.');
    if (chart.machine === 'resource') return { ...chart, value: outer, context: {} };
    if (chart.machine === 'group') return { ...chart, value: 'idle', context: {} };
    if (chart.machine === 'membership') return { ...chart, value: 'stable' };
    return chart.machine === 'quorum' ? { ...chart, value: 'free', context: {} } : chart;
  };
  const mapValues = <T extends object>(table: T, change: (row: T[keyof T]) => T[keyof T]) =>
    Object.fromEntries(Object.entries(table).map(([id, row]) => [id, change(row)])) as T;
  const { resource, group, disk } = world.entities;
  return {
    ...world,
    events: [],
    queue: [],
    charts: mapValues(world.charts, erase),
    entities: {
      ...world.entities,
      fault: {},
      resource: mapValues(resource, (row) => ({ ...row, ailment: null, failures: [], behaviour: null })),
      group: mapValues(group, (row) => ({ ...row, failovers: [] })),
      disk: mapValues(disk, (row) => ({ ...row, broken: false })),
    },
  };
}

/** Checks that a restricted view would be the same without the hidden facts, and omits what it must. */
function expectNothingRevealed(world: World, disclosure: Disclosure): void {
  const snapshot = getClusterSnapshot(world, disclosure);
  expect(snapshot, `at ${world.now} ms`).toEqual(getClusterSnapshot(eraseInternals(world), disclosure));
  const { nodes, networks, groups, disks, quorum, votes, nlb, users } = snapshot.model;
  const internals = [
    [snapshot.recovery, snapshot.activity, users.waitingFor, quorum?.challenge, quorum?.sides],
    nodes.map(({ condition, isSilent, side, hasStorage }) => [condition, isSilent || null, side, hasStorage]),
    networks.map(({ heartbeats }) => heartbeats),
    disks.map(({ isReachable }) => isReachable),
    snapshot.model.arrays,
    [votes?.sides, votes?.witness?.claimedAt, nodes.map(({ restriction }) => restriction)],
    nlb?.hosts.map(({ share, drainsAt }) => [share, drainsAt]),
    disclosure.resources ? [] : [groups.map(({ resources }) => resources), disks, quorum, votes],
    disclosure.resources ? [] : nodes.map(({ interfaces }) => Object.values(interfaces)),
    disclosure.clusterStates ? [] : [nodes, groups, networks, snapshot.model.name],
    disclosure.nlbStates ? [] : nlb,
  ];
  expect(
    internals.flat(4).filter((value) => value != null),
    `at ${world.now} ms`,
  ).toEqual([]);
}

/** Checks that every object can be selected, and that no two overlap or leave the display. */
export function expectReadableLayout(snapshot: ClusterSnapshot, width: number, height = 600): void {
  const input = { selection: null, size: { width, height }, textScale: 1, now: 0, formatTime: String };
  const { drawing, hotspots } = layoutWall({ ...input, snapshot });
  const { nodes, groups, networks, disks, nlb } = snapshot.model;
  // Selecting a node's first empty group lists its other empty groups.
  const revealed = hotspots
    .filter(({ selection }) => groups.some(({ id, isEmpty }) => isEmpty && id === selection.id))
    .flatMap(({ selection }) => layoutWall({ ...input, snapshot, selection }).hotspots);
  const selectable = [...hotspots, ...revealed].map(({ selection }) => selection.id);
  const objects = [...nodes, ...groups, ...networks, ...disks, ...(nlb?.hosts ?? [])];
  expect(objects.filter(({ id }) => !selectable.includes(id))).toEqual([]);
  const areas = hotspots.map(({ bounds, headerHeight }) => ({
    ...bounds,
    height: headerHeight ?? bounds.height,
  }));
  const misplaced = areas.filter(
    (a, index) =>
      a.x < 0 ||
      a.x + a.width > drawing.width ||
      a.y + a.height > drawing.height ||
      Math.min(a.width, a.height) * drawing.scale < 24 ||
      areas
        .slice(0, index)
        .some(
          (b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height,
        ),
  );
  expect(misplaced, `${width} px wide`).toEqual([]);
}
