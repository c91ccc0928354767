import { describe, expect, it, test } from 'vitest';
import { initialShellState } from '#prompt';
import { twoHosts, typeLine } from './support.ts';

const onH1 = initialShellState('H1');

describe('published nlb syntax (B-22 to B-28)', () => {
  it.each<readonly [line: string, controlled: readonly string[], output: RegExp]>([
    ['nlb query all local', [], /1 H1 +converged\n +2 H2 +converged\n\nConverged hosts: 1, 2\. Host 1 /],
    ['wlbs query all global', [], /H1 +converged\n.*H2 +converged/],
    ['nlb query 10.1.0.210', [], /H1 +converged\n.*H2 +converged/],
    ['nlb query 10.1.0.210:2', [], /-\n +2 H2 +converged\n\n/],
    ['nlb query 10.1.0.210:0 /passw secret /port 2504', [], /-\n +1 H1 +converged\n\n/],
    ['nlb params 10.1.0.210', [], /ClusterIPAddress += 10\.1\.0\.210[\s\S]*HostPriority += 1\n/],
    ['nlb display all local', [], /NumberOfRules += 1[\s\S]*H2 +converged/],
    ['nlb reload all', [], /reloaded/],
    ['nlb help', [], /ALL GLOBAL/],
    ['nlb /h', [], /ALL GLOBAL/],
    ['nlb ip2mac 10.1.0.210 /local', [], /02-bf-0a-01-00-d2/],
    ['nlb queryport 10.1.0.210:80', [], /^Ports 0 to 65535: enabled$/],
    ['nlb queryport 80 all global', [], /Host 1 \(H1\).*\n.*enabled\nHost 2 \(H2\).*\n.*enabled/],
    ['nlb stop all local', ['H1'], /^Cluster operations have stopped/],
    ['nlb stop 10.1.0.210 /local', ['H1'], /^Cluster operations have stopped/],
    ['nlb stop 10.1.0.210', ['H1', 'H2'], /H1[\s\S]*H2/],
    [
      'wlbs drainstop 10.1.0.210:H2 /PASSW secret',
      ['H2'],
      /^These switches have no effect.*: \/passw\nHost 2 \(H2\) reported:\n.*no longer accepting/,
    ],
    ['nlb suspend all global', ['H1', 'H2'], /suspended[\s\S]*suspended/],
    ['nlb start', [], /already/],
    ['nlb drain all:80', ['H1'], /no longer accepts new connections/],
    ['nlb drain all:all', ['H1'], /no longer accepts new connections/],
    ['nlb disable 10.1.0.210:443', ['H1'], /no longer accepts traffic/],
    ['nlb disable 10.1.0.210:all 10.1.0.210:2', ['H2'], /H2[\s\S]*no longer accepts traffic/],
    ['nlb disable 80 all global', ['H1', 'H2'], /H1[\s\S]*H2/],
    ['nlb enable all', [], /already/],
  ])('%s', (line, controlled, output) => {
    const { exitCode, commands, text } = typeLine(twoHosts(), line, onH1);
    expect(text).toMatch(output);
    expect(exitCode).toBe(0);
    expect(commands).toMatchObject(controlled.map((node) => ({ node })));
  });

  it.each([
    ['nlb stop 10.1.0.99', 53],
    ['nlb stop 10.1.0.210:9', 53],
    ['nlb drain 10.1.0.99:80', 53],
    ['nlb drain all:http', 87],
    ['nlb queryport all', 87],
    ['nlb stop all everywhere', 87],
    ['nlb stop /now', 87],
  ])('%s fails with error %i', (line, exitCode) => {
    expect(typeLine(twoHosts(), line, onH1)).toMatchObject({ exitCode, commands: [] });
  });

  test('a host that is turned off does not respond', () => {
    const run = twoHosts();
    run.do({ type: 'shutDownComputer', node: 'H2' });
    run.wait(300_000);
    expect(typeLine(run, 'nlb stop 10.1.0.210:2', onH1).text).toContain('No response');
    expect(typeLine(run, 'nlb stop all global', onH1).commands).toMatchObject([{ node: 'H1' }]);
  });
});
