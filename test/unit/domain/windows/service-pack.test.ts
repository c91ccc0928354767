import { describe, expect, it } from 'vitest';
import { type Command, validateCommand } from '#domain';
import { analyzeConfiguration, findNodeByName } from '#domain/selectors';
import { minutes } from '#kernel';
import { createClusterRun, powerOnDevices, wiringCommands } from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';
import { typeLine } from '../../prompt/support.ts';

const install = (node: string, pack: 1 | 2): Command => ({ type: 'installServicePack', node, pack });
const packOf = ({ world }: EngineHarness, node: string) => findNodeByName(world, node)?.servicePack;

/** Starts two servers with both service pack CDs available. */
function started(): EngineHarness {
  const run = new EngineHarness({ ...twoNodeRoom(), servicePacks: [1, 2] });
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  return run;
}

/** Returns a complete cluster with both service pack CDs available. */
function cluster(): EngineHarness {
  const run = createClusterRun();
  run.world = { ...run.world, servicePacks: [1, 2] };
  return run;
}

const reasonOf = (run: EngineHarness, command: Command) => {
  const result = validateCommand(run.world, command);
  return result.ok ? null : result.reason;
};

function installAndRestart(run: EngineHarness, node: string, pack: 1 | 2): void {
  run.do(install(node, pack));
  run.wait(minutes(20));
  run.do({ type: 'restartComputer', node });
  run.wait(minutes(10));
}

describe('a service pack', () => {
  it('takes effect after a restart', () => {
    const run = started();
    run.do(install('NODE1', 1));
    expect(reasonOf(run, install('NODE1', 2))).toBe('job.running');
    run.wait(minutes(20));
    expect(packOf(run, 'NODE1')).toBeUndefined();
    expect(reasonOf(run, install('NODE1', 1))).toBe('servicePack.alreadyThere');
    expect(typeLine(run, 'systeminfo').text).toContain('5.2.3790 Build 3790');
    run.do({ type: 'restartComputer', node: 'NODE1' });
    run.wait(minutes(10));
    expect(packOf(run, 'NODE1')).toBe(1);
    expect(findNodeByName(run.world, 'NODE1')).not.toHaveProperty('servicePackAfterRestart');
    expect(typeLine(run, 'systeminfo').text).toContain('5.2.3790 Service Pack 1 Build 3790');
  });

  it('cannot be installed over a newer one', () => {
    const run = started();
    installAndRestart(run, 'NODE1', 2);
    expect(packOf(run, 'NODE1')).toBe(2);
    expect(reasonOf(run, install('NODE1', 1))).toBe('servicePack.alreadyThere');
  });

  it('requires its CD and is not installed if power is lost during Setup', () => {
    const none = new EngineHarness(twoNodeRoom());
    for (const command of wiringCommands) none.do(command);
    powerOnDevices(none);
    expect(reasonOf(none, install('NODE1', 1))).toBe('servicePack.noCd');
    const run = started();
    run.do(install('NODE1', 1));
    run.wait(minutes(1));
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    run.wait(minutes(20));
    run.do({ type: 'pressPowerButton', device: 'NODE1' });
    run.wait(minutes(10));
    expect(packOf(run, 'NODE1')).toBeUndefined();
  });
});

describe('service packs in a cluster', () => {
  it('trigger a warning if the node still owns groups (E-76)', () => {
    const run = cluster();
    const warned = validateCommand(run.world, install('NODE1', 1));
    expect(warned).toMatchObject({ warnings: [{ reason: 'servicePack.ownsGroups' }] });
    expect(validateCommand(run.world, install('NODE2', 1))).toMatchObject({ ok: true, warnings: [] });
  });

  it('trigger an analysis warning if they differ between nodes (F-30)', () => {
    const run = cluster();
    const findings = () => {
      const codes: string[] = [];
      const tasks = [
        ...analyzeConfiguration(run.world, {
          kind: 'add',
          cluster: run.world.cluster?.name ?? '',
          domain: run.world.directory.domain,
          nodes: ['NODE2'],
          quorumDisk: '',
        }),
      ];
      for (let task = tasks.pop(); task !== undefined; task = tasks.pop()) {
        if (task.code.startsWith('servicePack')) codes.push(`${task.code} ${task.status}`);
        tasks.push(...task.children);
      }
      return codes;
    };
    expect(findings()).toEqual([]);
    installAndRestart(run, 'NODE2', 1);
    expect(findings()).toEqual(['servicePack.differs warning']);
    installAndRestart(run, 'NODE1', 1);
    expect(findings()).toEqual(['servicePack.same ok']);
  });
});
