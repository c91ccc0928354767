import { expect, it } from 'vitest';
import { fullDisclosure, getClusterSnapshot, projectOverview } from '#cluster-view';
import { createSession, runScript, type Session } from '#session';
import { getClusterViewChoice, parseSettings } from '../../../src/app/platform/store/settings.ts';
import { listNeededPanels } from '../../../src/app/play/room/gradual/needed-panels.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { listWorlds } from '../../properties/cluster-view-checks.ts';

const level = getBuiltInLevel('00-first-five-minutes');
const start = () => createSession({ level, seed: 1 });
const panelsOf = (session: Session, isCoached = true) =>
  listNeededPanels({ world: session.frame().world, hasActed: session.log().length > 0, isCoached });

it('adds one panel at a time during the solution, and never removes one', () => {
  const run = start();
  runScript(run, level.reference, level.setup.deadlineMs);
  const stages = [...listWorlds(run)]
    .map((world, index) => listNeededPanels({ world, hasActed: index > 0, isCoached: true }).join(' '))
    .filter((stage, index, all) => stage !== all[index - 1]);
  expect(stages).toEqual(['', 'objectives', 'objectives speed', 'objectives speed outage']);
});

it('starts with the objectives if the coach is off', () => {
  expect(panelsOf(start(), false)).toEqual(['objectives']);
});

it('shows the outage as soon as the trainee causes one', () => {
  const session = start();
  session.submit({ type: 'holdPowerButton', device: 'NODE1' });
  expect(panelsOf(session)).toEqual(['objectives', 'speed', 'outage']);
});

it('shows in the diagram where EVS1 runs and which nodes are cabled', () => {
  const session = start();
  const describe = () => {
    const { world } = session.frame();
    const nodes = projectOverview(world, getClusterSnapshot(world, fullDisclosure).model);
    return nodes.map(({ isCabled, servers }) => [isCabled, ...servers.map(({ name }) => name)]);
  };
  expect(describe()).toEqual([[true, 'EVS1'], [false]]);
  session.submit({ type: 'connectCable', cableKind: 'lan', from: 'NODE2/nic1', to: 'LAN-SW1/3' });
  expect(describe()).toEqual([[true, 'EVS1'], [true]]);
});

it.each([
  [{ roomLayout: 'both', consoleDocked: true }, null],
  [{ consoleDocked: false }, null],
  [{ consoleDocked: false, hasChosenDocking: true }, false],
  [{ consoleDocked: true, hasChosenDocking: true }, true],
  [{ roomLayout: 'rack' }, false],
  [{ roomLayout: 'cluster' }, true],
])('carries over only a deliberate choice of the cluster view from %j', (stored, expected) => {
  expect(getClusterViewChoice(parseSettings(stored))).toBe(expected);
});
