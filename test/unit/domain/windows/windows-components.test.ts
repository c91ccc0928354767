import { describe, expect, it } from 'vitest';
import { describeReason } from '#content';
import { translateEnglish } from '#courseware/translate';
import { rejectedResult, validateCommand } from '#domain';
import { type exchangePrerequisiteComponents, findNodeByName } from '#domain/selectors';
import { minutes, seconds } from '#kernel';
import { powerOnDevices, wiringCommands } from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

function runningRoom(
  installed: typeof exchangePrerequisiteComponents | readonly ['www'] | readonly [],
): EngineHarness {
  const setup = twoNodeRoom();
  const computers = setup.computers.map((computer) => ({ ...computer, windowsComponents: installed }));
  const run = new EngineHarness({ ...setup, computers }, 1);
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  return run;
}

const add = (...components: (typeof exchangePrerequisiteComponents)[number][]) =>
  ({ type: 'installWindowsComponents', node: 'NODE1', components }) as const;
const installedOn = (run: EngineHarness) => findNodeByName(run.world, 'NODE1')?.windowsComponents;

describe('Windows components (E-33)', () => {
  it('are installed with their dependencies when the wizard finishes', () => {
    const run = runningRoom([]);
    run.do(add('aspNet'));
    run.wait(run.world.timing.windowsComponentsMs - seconds(1));
    expect(installedOn(run)).toEqual([]);
    run.wait(seconds(2));
    expect(installedOn(run)).toEqual(['dotNet', 'aspNet', 'www']);
    run.do(add('nntp'));
    run.wait(minutes(5));
    expect(installedOn(run)).toEqual(['dotNet', 'aspNet', 'www', 'nntp']);
  });

  it('cannot be installed twice or on a computer that is off', () => {
    const run = runningRoom(['www']);
    expect(validateCommand(run.world, add('www'))).toEqual(
      rejectedResult('components.nothingNew', { node: 'NODE1' }),
    );
    expect(validateCommand(run.world, add())).toMatchObject({ reason: 'components.nothingNew' });
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    expect(validateCommand(run.world, add('smtp'))).toMatchObject({ reason: 'node.notRunning' });
  });

  it('are not installed if the computer stops during installation', () => {
    const run = runningRoom([]);
    run.do(add('smtp'));
    run.wait(minutes(1));
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    run.wait(minutes(5));
    expect(installedOn(run)).toEqual([]);
  });

  it('are listed by their display names when Exchange Setup finds them missing', () => {
    const run = runningRoom(['www']);
    const result = validateCommand(run.world, {
      type: 'installExchange',
      node: 'NODE1',
      components: ['messaging', 'systemManagement'],
      path: 'C:\\Exchsrvr',
    });
    expect(result).toEqual(
      rejectedResult('exchange.noPrerequisites', { node: 'NODE1', components: 'dotNet,aspNet,smtp,nntp' }),
    );
    if (result.ok) return;
    expect(describeReason(result, translateEnglish)).toBe(
      'Required Windows components are missing on NODE1: Microsoft .NET Framework, ASP.NET, SMTP Service, NNTP Service.',
    );
  });
});
