import { expect, it } from 'vitest';
import { initialShellState } from '#prompt';
import { clusterRun, typeLine } from './support.ts';

it.each(['net start', 'sc start'])('%s explains how to start a clustered service (C-13)', (command) => {
  const { text, exitCode } = typeLine(clusterRun(), `${command} MSExchangeIS`, initialShellState('NODE2'));
  expect([exitCode, text]).toEqual([50, expect.stringContaining('bring its resource online')]);
  expect(text).not.toMatch(/stop/i);
});

it.each(['net stop', 'sc stop'])('%s stops a running service that has been disabled (C-13)', (command) => {
  const run = clusterRun();
  run.do({ type: 'setServiceStartType', node: 'NODE1', service: 'MSExchangeIS', startType: 'disabled' });
  expect(typeLine(run, `${command} MSExchangeIS`)).toMatchObject({
    exitCode: 0,
    commands: [{ type: 'stopResourceService' }],
  });
});
