import { expect } from 'vitest';
import { type Disclosure, fullDisclosure, getLevelDisclosure, type Selection } from '#cluster-view';
import type { World } from '#domain';
import { isRunningAsClusterMember, rows } from '#domain/selectors';
import { listTransitions, type Session } from '#session';
import { readTransitions } from '../../../scripts/statecharts/statechart-definition.ts';
import { inspect } from '../../../src/app/play/inspector/inspect.ts';
import { findDefinitions } from '../../../src/app/play/inspector/statechart.ts';
import { machineSpecs } from '../../../src/domain/engine/machine-specs.ts';
import { sample } from '../../support/sample.ts';
import { listSelections, visibleFacts } from './support.ts';

/** The number of worlds per run that a full sweep inspects. */
const WORLDS_PER_RUN = 12;
const definitions = new Map(
  Object.values(machineSpecs).map(({ machine }) => [machine.id, { transitions: readTransitions(machine) }]),
);

type Allowed = Readonly<Partial<Record<Selection['kind'], readonly string[]>>>;

/** What each console shows. `status` is the object's state, and `node` and `net` are rows for those objects. */
const allowed: Readonly<
  Record<Exclude<keyof Disclosure, 'internals' | 'servers' | 'stores' | 'diskSpace'>, Allowed>
> = {
  clusterStates: { node: ['status', 'groups'], group: ['status', 'owner'], network: ['status'] },
  resources: {
    node: ['net', 'NodeWeight', 'DynamicWeight', 'DrainStatus'],
    group: ['preferredOwners', 'failoverThreshold', 'failback'],
    resource: [
      'status',
      'chart resource',
      'restartThreshold',
      'restartAction',
      'dependsOn',
      'possibleOwners',
      'group',
      'owner',
    ],
    network: ['role', 'subnet', 'node'],
    disk: ['status', 'chart resource', 'owner'],
    quorum: [
      'status',
      'quorumModel',
      'quorumResource',
      'presentVotes',
      'voters',
      'witness',
      'WitnessDynamicWeight',
      'FixQuorum',
    ],
  },
  nlbStates: { node: ['nlbStatus', 'priority'], nlb: ['address', 'node'] },
};

function listLeaks(world: World, selection: Selection, disclosure: Disclosure): readonly string[] {
  const { status = null, charts = [], facts = [] } = inspect(world, selection, disclosure) ?? {};
  const canConnect = rows(world, 'node').some(({ id }) => isRunningAsClusterMember(world, id));
  const permitted = (['clusterStates', 'resources', 'nlbStates'] as const)
    .filter((flag) => disclosure[flag] && (canConnect || flag === 'nlbStates'))
    .flatMap((flag) => allowed[flag][selection.kind] ?? []);
  const shown = [
    ...(status === null ? [] : [status === 'broken' ? status : 'status']),
    ...charts.map((chart) => `chart ${world.charts[chart]?.machine}`),
    ...facts.map(({ id }) => id.split(':')[0] ?? ''),
  ];
  return shown
    .filter((item) => !visibleFacts[selection.kind]?.includes(item) && !permitted.includes(item))
    .map((item) => `${selection.id}: ${item}`);
}

/** Checks that the inspector reveals only what the consoles show, at intervals throughout a run. */
export function expectTruthfulInspector(session: Session): void {
  const transitions = listTransitions(session);
  const step = Math.ceil(transitions.length / WORLDS_PER_RUN);
  const end = session.frame().world;
  const times = transitions.filter((_, index) => index % step === 0).map(({ at }) => at);
  const worlds = [...sample(times, 4, 2).map((at) => session.worldAt(at)), end];
  const disclosures = [
    getLevelDisclosure(session.level, true),
    { ...fullDisclosure, internals: false },
    { clusterStates: true, resources: false, nlbStates: false, internals: false },
    { clusterStates: false, resources: false, nlbStates: false, internals: false },
  ];
  for (const world of worlds)
    for (const selection of listSelections(world)) {
      expect(disclosures.flatMap((disclosure) => listLeaks(world, selection, disclosure))).toEqual([]);
      const facts = inspect(world, selection, fullDisclosure)?.facts;
      expect(JSON.stringify(facts)).not.toMatch(/\{\{|undefined|NaN|fact\.|status\./);
      expect(new Set(facts?.map((fact) => fact.id)).size).toBe(facts?.length);
    }
  // Every transition that the engine took can be highlighted.
  const unknown = transitions.filter((taken) => {
    const chart = definitions.get(end.charts[taken.chart]?.machine ?? '');
    return chart !== undefined && findDefinitions(chart, taken).length === 0;
  });
  expect(unknown).toEqual([]);
}
