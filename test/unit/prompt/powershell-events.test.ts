import { describe, expect, it } from 'vitest';
import type { ScenarioStep } from '#scenarios';
import { openPowerShell } from './powershell-support.ts';

const settle: ScenarioStep = { wait: '10m' };
const crash: ScenarioStep = { fault: { kind: 'serviceCrash', node: 'B' } };
const unplugged: ScenarioStep = { fault: { kind: 'cable', node: 'A', network: 'private' } };
const reset: ScenarioStep[] = [
  { fault: { kind: 'power', node: 'B' } },
  settle,
  { heal: { kind: 'power', node: 'B' } },
  settle,
];
const isolation: ScenarioStep[] = [{ fault: { kind: 'firewall', blocks: [3343] } }, settle];
const quarantine = [crash, settle, crash, settle, crash, settle];
const PROVIDER = 'Microsoft-Windows-FailoverClustering';

describe('Get-WinEvent on a current cluster (WS-47)', () => {
  it.each<[number, string, string, readonly ScenarioStep[]]>([
    [41, 'B', 'System 1 Critical Microsoft-Windows-Kernel-Power', reset],
    [6008, 'B', 'System 2 Error EventLog', reset],
    [1135, 'A', `System 1 Critical ${PROVIDER}`, reset],
    [1177, 'B', `System 1 Critical ${PROVIDER}`, isolation],
    [1652, 'B', `System 2 Error ${PROVIDER}`, isolation],
    [5398, 'B', `System 2 Error ${PROVIDER}`, isolation],
    [1146, 'A', `System 1 Critical ${PROVIDER}`, [{ fault: { kind: 'monitorCrash', node: 'A' } }]],
    [1672, 'A', `System 1 Critical ${PROVIDER}`, quarantine],
    [1676, 'B', `System 2 Error ${PROVIDER}`, quarantine],
    [4870, 'B', `System 2 Error ${PROVIDER}`, [{ fault: { kind: 'serviceHang', node: 'B' } }, settle]],
    [1034, 'A', `System 2 Error ${PROVIDER}`, [{ fault: { kind: 'disk', resource: 'Disk (FS1)' } }, settle]],
    [27, 'A', 'System 3 Warning e1iexpress', [unplugged, settle]],
    [1650, 'A', `${PROVIDER}/Operational 4 Information ${PROVIDER}`, [unplugged, settle]],
    [1201, 'A', `${PROVIDER}/Operational 4 Information ${PROVIDER}`, []],
  ])('shows event %i on %s as "%s", with a message', (id, node, header, steps) => {
    const { type } = openPowerShell(...steps);
    const find = `$e = Get-WinEvent -cn ${node} | ? Id -eq ${id} | select -First 1`;
    expect(type(`${find}; "$($e.LogName) $($e.Level) $($e.LevelDisplayName) $($e.ProviderName)"`)).toBe(
      header,
    );
    expect(type(`${find}; $e.Message`)).toMatch(/^[^{]{20,}$/);
  });

  it('separates critical events from errors', () => {
    const { type } = openPowerShell(...reset);
    const listIds = (level: string) =>
      type(`(Get-WinEvent -cn B -FilterHashtable @{ LogName = 'System'; Level = ${level} }).Id`).split('\n');
    expect(listIds('1')).toEqual(['41']);
    expect(listIds('2')).toEqual(['6008']);
    expect(listIds('1, 2')).toEqual(['6008', '41']);
  });

  it('accepts a log name or filter hashtables in the first position', () => {
    const { type } = openPowerShell(...reset);
    expect(type('(Get-WinEvent System -cn B | ? Level -eq 1).Id')).toBe('41');
    expect(type("(Get-WinEvent @{ LogName = 'System'; Level = 1 } -cn B).Id")).toBe('41');
    expect(type('(Get-WinEvent @{ Id = 41 }, @{ Id = 6008 } -cn B).Id')).toBe('6008\n41');
    expect(type('Get-WinEvent Setup')).toContain('System, Application');
  });
});

it.each(['-lt', '-UseLocalTime', '-Span 5 -lt'])('Get-ClusterLog accepts %s', (switches) => {
  expect(openPowerShell().type(`(Get-ClusterLog A ${switches}).Name`)).toBe('Cluster.log');
});
