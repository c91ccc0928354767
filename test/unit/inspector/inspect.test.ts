import { beforeAll, describe, expect, it } from 'vitest';
import { type Disclosure, fullDisclosure, getClusterSnapshot, type Selection } from '#cluster-view';
import type { Command, World } from '#domain';
import { chartStatePath, findNodeByName, rows } from '#domain/selectors';
import { ms } from '#kernel';
import { createSession, instantiateLevel, runScript, type Session } from '#session';
import {
  describeLastTransition,
  describeTimers,
  findLastTransition,
  getHighlight,
} from '../../../src/app/play/inspector/chart-activity.ts';
import { findConsoleServer, inspect } from '../../../src/app/play/inspector/inspect.ts';
import type { InspectorRow } from '../../../src/app/play/inspector/inspection.ts';
import type { Statechart } from '../../../src/app/play/inspector/statechart.ts';
import { statecharts } from '../../../src/app/play/inspector/statecharts.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { playStory } from '../../support/cluster-stories.ts';
import { listSelections, loadEnglish, visibleFacts } from './support.ts';

const restricted: Disclosure = { ...fullDisclosure, internals: false };
const quorum: Selection = { kind: 'quorum', id: 'quorum' };
const worldOf = (session: Session): World => session.frame().world;
const byLabel = (facts: readonly InspectorRow[] = []) =>
  Object.fromEntries(facts.map(({ label, value }) => [label, value]));
const factsOf = (session: Session, selection: Selection, disclosure = fullDisclosure) =>
  byLabel(inspect(worldOf(session), selection, disclosure)?.facts);
const nodeNamed = (session: Session, name: string): Selection => ({
  kind: 'node',
  id: findNodeByName(worldOf(session), name)?.id ?? expect.unreachable(),
});
const wait = (session: Session, waitMs: number) => session.advanceTo(ms(worldOf(session).now + waitMs));
const submit = (session: Session, command: Command) =>
  expect(session.submit(command)).toMatchObject({ ok: true });

function solve(id: string): Session {
  const level = getBuiltInLevel(id);
  const session = createSession({ level, seed: 1 });
  runScript(session, instantiateLevel(level, 1).reference, level.setup.deadlineMs + 1);
  return session;
}

function runUntil(session: Session, chart: string, path: string): void {
  while (chartStatePath(worldOf(session), chart) !== path) {
    const next = session.nextEventAt();
    if (next === null) throw new Error(`${chart} never reached ${path}`);
    session.advanceTo(next);
  }
}

/** Replays the first level up to its last command, after which NODE1 loses power. */
function startFailover() {
  const run = solve('00-first-five-minutes');
  const session = run.fork(run.log().at(-1)?.at ?? ms(0));
  const attendant = rows(worldOf(session), 'resource').find(({ resourceType }) =>
    resourceType.endsWith('Attendant'),
  );
  if (attendant === undefined) throw new Error('The level has no System Attendant');
  return { session, attendant, chart: `resource:${attendant.id}` };
}

beforeAll(loadEnglish);

describe('the inspector', () => {
  it('counts down the arbitration and names the challenger, but only with internals', () => {
    const { session } = startFailover();
    runUntil(session, 'quorum', 'contested');
    wait(session, 2500);
    expect(factsOf(session, quorum)).toMatchObject({ Owner: 'NODE1', Challenger: 'NODE2' });
    expect(describeTimers(worldOf(session), 'quorum', undefined)).toMatchObject([{ value: '2.5 s of 7 s' }]);
    expect(Object.keys(factsOf(session, quorum, restricted))).toEqual(['Quorum model', 'Quorum resource']);
  });

  it('explains a transition and shows the timeout, but not how long the start will take', () => {
    const { session, chart } = startFailover();
    runUntil(session, chart, 'onlinePending.starting');
    wait(session, 4000);
    const last = findLastTransition(session, chart);
    const statechart = statecharts['resource'] as Statechart;
    expect(byLabel(describeTimers(worldOf(session), chart, last))).toEqual({
      Startup: '4 s so far',
      'Pending timeout': '4 s of 180 s',
    });
    expect(getHighlight(statechart, last)?.text).toBe('Dependencies online');
    expect(byLabel(describeLastTransition(session, statechart, last))).toMatchObject({
      Trigger: 'Dependencies online',
      'Root cause': expect.stringContaining('NODE1'),
    });
  });

  it('counts restarts against the threshold and gives the failure reason', () => {
    const { session, attendant } = startFailover();
    const selection: Selection = { kind: 'resource', id: attendant.id };
    submit(session, { type: 'failResource', resource: attendant.name });
    expect(factsOf(session, selection)).toMatchObject({
      Restarts: '1 of 3 in 900 s',
      'Failure reason': 'An administrator initiated the failure.',
    });
    const hidden = factsOf(session, selection, restricted);
    expect(hidden).toMatchObject({ 'Restart threshold': '3 in 900 s' });
    expect(hidden).not.toHaveProperty('Failure reason');
  });

  it('reveals no state while Cluster Administrator cannot connect', () => {
    const { session } = startFailover();
    for (const device of ['NODE1', 'NODE2']) submit(session, { type: 'holdPowerButton', device });
    wait(session, 10_000);
    for (const selection of listSelections(worldOf(session))) {
      const inspection = inspect(worldOf(session), selection, restricted);
      expect(inspection).toMatchObject({ status: null, charts: [] });
      expect(inspection?.facts.filter(({ id }) => !visibleFacts[selection.kind]?.includes(id))).toEqual([]);
    }
  });

  it('shows the votes of a majority node set instead of disk arbitration', () => {
    const session = solve('13-majority-over-two-sites');
    const { charts, facts = [] } = inspect(worldOf(session), quorum, fullDisclosure) ?? {};
    expect(charts).toEqual(['membership']);
    expect(facts[0]?.value).toMatch(/^\d of \d \(\d required\)$/);
  });

  it("shows an NLB host's share only with internals", () => {
    const session = solve('20-glass-doors');
    const host =
      listSelections(worldOf(session)).find(({ id }) => id === worldOf(session).nlb?.map[0]) ?? quorum;
    expect(factsOf(session, host)).toHaveProperty('Share of HTTPS traffic');
    expect(Object.keys(factsOf(session, host, restricted))).toEqual(['NLB status', 'Host priority']);
  });

  it('keeps the share of a failed NLB host until the others converge', () => {
    const [session = expect.unreachable()] = playStory('nlb-convergence');
    expect(factsOf(session, nodeNamed(session, 'WEB2'))).toMatchObject({
      'NLB status': 'Unreachable',
      'Share of HTTPS traffic': '33%',
    });
  });

  it('lists the votes of the losing side after its Cluster service has stopped', () => {
    const [, session = expect.unreachable()] = playStory('majority-loss');
    expect(Object.values(factsOf(session, quorum)).slice(0, 2)).toEqual([
      '2 of 3 (2 required)',
      '1 of 3 (2 required)',
    ]);
  });

  it('shows no cluster states while the last member is shutting down', () => {
    const session = createTemplateSession('active-passive');
    submit(session, { type: 'shutDownComputer', node: 'NODE2' });
    wait(session, 300_000);
    submit(session, { type: 'shutDownComputer', node: 'NODE1' });
    expect(getClusterSnapshot(worldOf(session), restricted).model.status).toBe('notResponding');
    expect(factsOf(session, nodeNamed(session, 'NODE1'), restricted)).toEqual({});
    expect(findConsoleServer(worldOf(session), 'cluster-administrator')).toBeUndefined();
  });

  it('returns nothing for an object that no longer exists', () => {
    const empty = worldOf(createSession({ level: getBuiltInLevel('01-first-cluster'), seed: 1 }));
    const kinds = ['node', 'group', 'resource', 'network', 'disk', 'device', 'part', 'quorum', 'nlb'];
    for (const kind of kinds)
      expect(inspect(empty, { kind, id: 'gone' } as unknown as Selection, fullDisclosure)).toBeNull();
  });
});
