import { expect, test } from 'vitest';
import { defaultPortRule } from '#domain/selectors';
import { minutes, seconds } from '#kernel';
import { initialShellState } from '#prompt';
import { getBuiltInLevel } from '../../levels/support.ts';
import { EngineHarness } from '../../support/engine-harness.ts';
import { typeLine } from './support.ts';

/** Returns level 20 with WEB1 as the only NLB host. */
function oneHost(): EngineHarness {
  const level = getBuiltInLevel('20-glass-doors');
  const run = new EngineHarness(level.setup, 3);
  const address = level.past?.steps.at(-1)?.command;
  if (address === undefined) throw new Error('The setup steps do not assign an address to WEB1.');
  run.wait(minutes(10));
  run.do(address);
  run.do({
    type: 'createNlbCluster',
    name: 'mail.corp.example',
    address: '10.1.0.50',
    mask: '255.255.0.0',
    mode: 'unicast',
    rules: [defaultPortRule],
    node: 'WEB1',
    adapter: 'nic1',
    priority: 1,
    initialState: 'started',
  });
  run.wait(seconds(6));
  return run;
}

const web = initialShellState('WEB1');

test('nlb query and display list the hosts and port rules (B-22, B-27)', () => {
  const run = oneHost();
  expect(typeLine(run, 'nlb query', web).text).toMatch(
    /mail\.corp\.example \(10\.1\.0\.50\)[\s\S]*1 WEB1 +converged/,
  );
  expect(typeLine(run, 'wlbs display', web).text).toContain('0-65535  both  multiple  single');
  expect(typeLine(run, 'nlb query').text).toContain('not enabled on this computer');
  expect(typeLine(run, 'nlb dance', web).exitCode).toBe(87);
});

test('nlb drainstop, suspend and resume submit the same commands as the menu (B-24, B-25)', () => {
  const run = oneHost();
  expect(typeLine(run, 'NLB.EXE drainstop', web).commands).toEqual([
    { type: 'controlNlbHost', node: 'WEB1', action: 'drainstop' },
  ]);
  expect(typeLine(run, 'nlb suspend', web).exitCode).toBe(0);
  expect(typeLine(run, 'nlb start', web).results).toMatchObject([{ ok: false, reason: 'nlb.suspended' }]);
  expect(typeLine(run, 'nlb resume', web).text).toContain('NLB START');
});

test('nlb queries, disables, enables and drains port rules (B-26, B-27)', () => {
  const run = oneHost();
  expect(typeLine(run, 'nlb queryport 443', web).text).toContain('0 to 65535: enabled');
  expect(typeLine(run, 'nlb disable 443', web).commands).toEqual([
    { type: 'controlNlbPort', node: 'WEB1', action: 'disable', port: 443 },
  ]);
  expect(typeLine(run, 'nlb queryport 443', web).text).toContain('0 to 65535: disabled');
  expect(typeLine(run, 'nlb enable all', web).exitCode).toBe(0);
  expect(typeLine(run, 'nlb drain 443', web).exitCode).toBe(0);
  expect(typeLine(run, 'nlb queryport 443', web).text).toContain('draining');
  expect(typeLine(run, 'nlb disable 99999', web).exitCode).toBe(87);
  expect(typeLine(run, 'nlb reload', web).exitCode).toBe(0);
});

test('nlb ip2mac prints the MAC address for each operation mode (B-18)', () => {
  const { text } = typeLine(oneHost(), 'nlb ip2mac 10.1.0.50', web);
  for (const address of ['02-bf-0a-01-00-32', '03-bf-0a-01-00-32', '01-00-5e-7f-00-32'])
    expect(text).toContain(address);
  expect(typeLine(oneHost(), 'nlb ip2mac 10.1.0.500', web).exitCode).toBe(87);
});
