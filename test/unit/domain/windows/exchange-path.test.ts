import { expect, it } from 'vitest';
import { type Command, validateCommand } from '#domain';
import { minutes } from '#kernel';
import {
  buildCluster,
  createMsdtc,
  powerOnDevices,
  prepareWindows,
  wiringCommands,
} from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

it('installs the Exchange program files only on a local disk (E-3)', () => {
  const run = new EngineHarness(twoNodeRoom(), 1);
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  prepareWindows(run);
  buildCluster(run);
  createMsdtc(run);
  run.do({ type: 'onlineResource', resource: 'MSDTC' });
  run.wait(minutes(2));
  const setup = (path: string): Command => ({
    type: 'installExchange',
    node: 'NODE1',
    components: ['messaging', 'systemManagement'],
    path,
  });
  for (const path of ['S:\\Exchsrvr', 'Q:\\Exchsrvr', 'Exchsrvr'])
    expect(validateCommand(run.world, setup(path))).toMatchObject({
      ok: false,
      reason: 'exchange.pathNotLocal',
    });
  expect(validateCommand(run.world, setup('C:\\Program Files\\Exchsrvr'))).toMatchObject({ ok: true });
});
