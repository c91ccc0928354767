import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { sim } from './run-sim.ts';

const folder = mkdtempSync(join(tmpdir(), 'own-cluster-'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const cluster = write(
  'london.yaml',
  'cluster: { name: LONCLU01 }\nnodes: [LON-1, LON-2]\nservices: [LONMAIL]\n',
);
const report = join(folder, 'report.html');

describe('a described cluster on the command line', () => {
  it('has its failures tested', async () => {
    const { code, out } = await sim('stress', '--cluster', cluster);
    expect([code, out]).toEqual([0, expect.stringMatching(/^LON-1 +Recovers .* LONMAIL: 300 users/m)]);
  });

  it('has a report without a runbook if there are no commands', async () => {
    expect((await sim('play', '--cluster', cluster, '--report', report)).code).toBe(0);
    expect(readFileSync(report, 'utf8').match(/(?<=<h2>)\w+/g)).toEqual(['Cluster', 'Failures']);
  });

  it('plays a rehearsal until its last step has finished, and reports the same downtime', async () => {
    const commands = write('move.yaml', '- { type: moveGroup, group: LONMAIL, to: LON-2 }\n');
    const { code, out } = await sim('play', '--cluster', cluster, '--commands', commands, '--report', report);
    const [, minutes] = /^Downtime +(\d+) user-minutes/m.exec(out) ?? [];
    expect([code, Number(minutes) > 0]).toEqual([0, true]);
    expect(readFileSync(report, 'utf8')).toContain(`Total downtime: ${minutes} user-minutes`);
  });

  it('exits with 1 if a step is rejected', async () => {
    const commands = write('wrong.yaml', '- { type: moveGroup, group: EVS1, to: LON-2 }\n');
    const { code, out } = await sim('play', '--cluster', cluster, '--commands', commands);
    expect([code, out]).toEqual([1, expect.stringContaining('Step 1 (moveGroup) was rejected')]);
  });

  it.each(['play', 'stress'])(
    'exits from %s with 2 and names the field if it is invalid',
    async (command) => {
      const { code, errors } = await sim(command, '--cluster', write('bad.yaml', 'nodes:\n  - A\n  - A\n'));
      expect([code, errors]).toEqual([
        2,
        expect.stringMatching(/bad\.yaml:3:\d+: nodes\[1]\.name: The name A is used/),
      ]);
    },
  );
});
