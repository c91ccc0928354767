import { describe, expect, it } from 'vitest';
import { minutes, seconds } from '#kernel';
import type { ConsoleId } from '#levels';
import { groupByStartMenuFolder } from '../../../../src/consoles/desktop/desktop-menu.ts';
import { getScreenState } from '../../../../src/consoles/desktop/screen-state.ts';
import { hasVisibleChanges } from '../../../../src/consoles/shared/use-world.ts';
import { wiringCommands } from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';
import { createPreClusterRun } from './cluster-fixtures.ts';

describe('server screen', () => {
  it('reflects power, startup and shutdown', () => {
    const run = new EngineHarness(twoNodeRoom());
    const state = () => getScreenState(run.world, 'NODE1');
    expect(state()).toBe('noPower');
    for (const command of wiringCommands) run.try(command);
    expect(state()).toBe('off');
    run.do({ type: 'pressPowerButton', device: 'NODE1' });
    run.wait(seconds(1));
    expect(state()).toBe('starting');
    run.wait(minutes(5));
    expect(state()).toBe('running');
    run.do({ type: 'shutDownComputer', node: 'NODE1' });
    expect(state()).toBe('shuttingDown');
    run.do({ type: 'injectFault', fault: 'switch', target: { kind: 'device', device: 'NODE1' } });
    expect(state()).toBe('broken');
    expect(getScreenState(run.world, 'NODE9')).toBe('noSuchComputer');
  });
});

describe('Start menu', () => {
  const outline = (tools: readonly ConsoleId[]) =>
    groupByStartMenuFolder(tools).map(({ folder, ids }) => [folder, ids]);

  it("groups the level's consoles into folders", () => {
    expect(
      outline([
        'exchange-setup',
        'command-prompt',
        'cluster-administrator',
        'event-viewer',
        'network-connections',
        'system-properties',
      ]),
    ).toEqual([
      ['administrativeTools', ['cluster-administrator', 'event-viewer']],
      ['accessories', ['command-prompt']],
      ['controlPanel', ['network-connections', 'system-properties']],
      ['exchangeCd', ['exchange-setup']],
    ]);
  });

  it('omits empty folders', () => {
    expect(outline(['event-viewer'])).toEqual([['administrativeTools', ['event-viewer']]]);
  });
});

describe('console re-rendering', () => {
  it('is skipped if only the time has changed', () => {
    const run = createPreClusterRun();
    run.wait(minutes(1));
    const before = run.world;
    run.wait(seconds(30));
    expect(run.world.now).toBeGreaterThan(before.now);
    expect(hasVisibleChanges(before, run.world)).toBe(false);
    run.do({ type: 'disconnectCable', port: 'NODE1/nic1' });
    expect(hasVisibleChanges(before, run.world)).toBe(true);
  });

  it('is required while a job is in progress', () => {
    const run = createPreClusterRun();
    run.do({ type: 'formatVolume', node: 'NODE1', disk: 2, fileSystem: 'NTFS', label: 'New', letter: 'S' });
    const before = run.world;
    run.wait(seconds(1));
    expect(hasVisibleChanges(before, { ...before, now: run.world.now })).toBe(true);
  });
});
