import { describe, expect, it } from 'vitest';
import { rejectedResult, validateCommand } from '#domain';
import { minutes, seconds } from '#kernel';
import { powerOnDevices, prepareWindows, wiringCommands } from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

/** Sets up two computers in a domain that has not been prepared for Exchange. */
function unpreparedDomain(): EngineHarness {
  const setup = twoNodeRoom();
  const directory = { ...setup.directory, forestPrepared: false, domainPrepared: false };
  const run = new EngineHarness({ ...setup, directory }, 1);
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  prepareWindows(run);
  return run;
}

const forest = (node = 'NODE1') => ({ type: 'prepareForest', node }) as const;
const domain = (node = 'NODE1') => ({ type: 'prepareDomain', node }) as const;
const setup = {
  type: 'installExchange',
  node: 'NODE1',
  components: ['messaging' as const, 'systemManagement' as const],
  path: 'C:\\Exchsrvr',
} as const;

describe('ForestPrep and DomainPrep (E-39b)', () => {
  it('must run in that order before Exchange Setup', () => {
    const run = unpreparedDomain();
    expect(validateCommand(run.world, { ...setup, components: [...setup.components] })).toEqual(
      rejectedResult('exchange.forestNotPrepared'),
    );
    expect(validateCommand(run.world, domain())).toEqual(rejectedResult('exchange.forestNotPrepared'));
    run.do(forest());
    run.wait(run.world.timing.prepareForestMs - seconds(1));
    expect(run.world.directory.forestPrepared).toBe(false);
    run.wait(seconds(2));
    expect(run.world.directory).toMatchObject({ forestPrepared: true, domainPrepared: false });
    expect(validateCommand(run.world, { ...setup, components: [...setup.components] })).toEqual(
      rejectedResult('exchange.domainNotPrepared'),
    );
    run.do(domain('NODE2'));
    run.wait(minutes(3));
    expect(run.world.directory.domainPrepared).toBe(true);
    expect(validateCommand(run.world, { ...setup, components: [...setup.components] })).toMatchObject({
      reason: 'node.notMember',
    });
  });

  it('run on one node at a time and warn if they are repeated', () => {
    const run = unpreparedDomain();
    run.do(forest());
    expect(validateCommand(run.world, forest('NODE2'))).toEqual(
      rejectedResult('exchange.otherNodePreparing', { node: 'NODE1' }),
    );
    expect(validateCommand(run.world, forest())).toMatchObject({ reason: 'job.running' });
    run.wait(minutes(11));
    expect(validateCommand(run.world, forest('NODE2'))).toMatchObject({
      ok: true,
      warnings: [{ reason: 'exchange.alreadyPrepared' }],
    });
  });

  it('fail if the domain controller becomes unreachable', () => {
    const run = unpreparedDomain();
    run.do(forest());
    run.wait(minutes(5));
    run.do({ type: 'disconnectCable', port: 'DC1/nic1' });
    run.wait(minutes(6));
    expect(run.world.directory.forestPrepared).toBe(false);
    expect(run.world.events.findLast(({ type }) => type === 'job.failed')?.data).toMatchObject({
      reason: 'directory.unreachable',
    });
    expect(validateCommand(run.world, forest())).toEqual(rejectedResult('directory.unreachable'));
  });
});
