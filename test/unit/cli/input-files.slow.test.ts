import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createSession } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { sim } from './run-sim.ts';

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'cluster-room-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function file(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

it.each([
  [['replay'], 'a saved run or a problem report'],
  [['play', '--from'], 'export it from the game again'],
  [['evidence'], 'ask for the original file'],
  [['scenario'], 'split its scenarios'],
  [['play', '16-pairs', '--commands'], 'shorten it'],
])('%j gives advice that fits a file that is too large', async (args, advice) => {
  const path = file('large.yaml', '');
  truncateSync(path, 200_000_000);
  const { code, errors } = await sim(...args, path);
  expect([code, errors]).toEqual([2, expect.stringContaining('The file is too large')]);
  expect(errors).toContain(advice);
});

describe('a script', () => {
  it('runs no step of the solution that is due after --until', async () => {
    const { out } = await sim('play', '16-pairs', '--solution', '--seed', '7416', '--until', '5488s');
    expect(out).toContain('Ended           1:31:28');
    expect(out).not.toMatch(/1:31:28 {2}(Link|NODE1)/);
  });

  it('runs no step of a resumed run if --until has already passed', async () => {
    const save = join(folder, 'paused.json');
    await sim('play', '02-two-of-everything', '--until', '2m', '--save', save);
    const commands = file('pause.yaml', '- { type: pauseNode, node: NODE2 }');
    const resume = async (until: string) =>
      (await sim('play', '--from', save, '--commands', commands, '--until', until, '--json')).out;
    expect(await resume('1m')).not.toContain('"to":"paused"');
    expect(await resume('2m')).toContain('"to":"paused"');
  });

  it.each([
    ['69-two-nodes-and-a-witness', 'untilObjective: OBSERVE', /objective "OBSERVE".*\n.*names: .*observe/],
    ['16-pairs', 'untilFault: frist-node', /fault "frist-node".*\n.*names: first-node/],
    ['49-on-call-shift', 'for: no-such-variant', /variant "no-such-variant".*\n.*names: \w/],
    ['51-cable-the-cluster', 'untilFault: power', /does not define any. Remove "untilFault"/],
  ])('rejects an unknown name before it plays %s (%s)', async (level, key, message) => {
    const commands = file('names.yaml', `- { ${key}, do: { type: pauseNode, node: NODE2 } }`);
    const { code, out, errors } = await sim('play', level, '--commands', commands);
    expect([code, out]).toEqual([2, '']);
    expect(errors).toMatch(message);
    expect(errors).toContain('names.yaml:1:');
  });

  it('accepts the names of every variant, in a new run and in a resumed one', async () => {
    const [id, save] = ['49-on-call-shift', join(folder, 'shift.json')];
    const level = getBuiltInLevel(id);
    const own = createSession({ level, seed: 1 }).level.setup.faults.map((fault) => fault.id);
    const other = level.twists
      ?.flatMap(({ from }) => from)
      .find(({ faults }) => faults.length > 0 && !faults.some((fault) => own.includes(fault.id)));
    const waiting = `untilFault: ${other?.faults[0]?.id.replace('fault:', '')}, do: { type: pauseNode, node: NODE2 }`;
    const limited = [
      '--until',
      '1s',
      '--commands',
      file('limited.yaml', `- { for: ${other?.id}, ${waiting} }`),
    ];
    expect(await sim('play', id, ...limited, '--save', save)).toMatchObject({ code: 1, errors: '' });
    expect(await sim('play', '--from', save, ...limited)).toMatchObject({ code: 1, errors: '' });
    const unlimited = await sim(
      'play',
      id,
      '--until',
      '1s',
      '--commands',
      file('any.yaml', `- { ${waiting} }`),
    );
    expect(unlimited).toMatchObject({
      code: 1,
      errors: expect.stringContaining('Warning: Step 1 waits for'),
    });
  });
});
