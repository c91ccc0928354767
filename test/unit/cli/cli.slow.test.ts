import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text as readAll } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createSession, runScript } from '#session';
import { getBuiltInLevel, getFirstLevel } from '../../levels/support.ts';
import { getGoldDesign, loadDesign, SMALL_CHALLENGE } from '../../support/designs/challenge-runs.ts';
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

/** A copy of level 01 with one file changed. */
function brokenLevel(name: string, change: (text: string) => string): string {
  const copy = join(mkdtempSync(join(folder, 'level-')), '01-first-cluster');
  cpSync(new URL('../../../levels/01-first-cluster', import.meta.url), copy, { recursive: true });
  writeFileSync(join(copy, name), change(readFileSync(join(copy, name), 'utf8')));
  return copy;
}

describe('play', () => {
  it('names the failed server in an objective title', async () => {
    const { out } = await sim('play', '00-first-five-minutes', '--solution');
    expect(out).toContain('Objective complete: Survive the failure of NODE1');
  });

  it('wins with the solution and prints one JSON object', async () => {
    const { code, out, errors } = await sim(
      'play',
      '01-first-cluster',
      '--solution',
      '--seed',
      '5',
      '--json',
    );
    expect([code, errors]).toEqual([0, '']);
    const result = JSON.parse(out);
    expect(Object.keys(result)).toEqual(['outcome', 'seed', 'hash', 'report', 'findings', 'events']);
    expect(result).toMatchObject({ outcome: 'won', seed: 5, report: { medal: 'gold', seed: 5 } });
    expect(result.hash).toMatch(/^[0-9a-f]{16}$/);
    expect(result.events.at(-1)).toMatchObject({ type: 'level.ended', data: { outcome: 'won' } });
  });

  it('exits quietly when stdout is closed', async () => {
    const child = spawn(process.execPath, [
      '--import',
      'tsx',
      'src/cli/main.ts',
      'play',
      '01-first-cluster',
      '--solution',
    ]);
    child.stdout.destroy();
    const [errors, [code]] = await Promise.all([readAll(child.stderr), once(child, 'exit')]);
    expect([code, errors]).toEqual([0, '']);
  });

  it('exits with 1 if the level is not won', async () => {
    expect((await sim('play', '01-first-cluster')).code).toBe(1);
    const early = await sim('play', '01-first-cluster', '--solution', '--until', '30m', '--json');
    expect(early.code).toBe(1);
    expect(JSON.parse(early.out)).toMatchObject({ outcome: 'running', report: { endedAtMs: 1_800_000 } });
  });

  it('plays a file that mixes steps and bare commands', async () => {
    const commands = file(
      'commands.yaml',
      [
        '- { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out2 }',
        '- { wait: 1m, do: { type: pressPowerButton, device: NODE1 } }',
      ].join('\n'),
    );
    const { code, out } = await sim('play', '01-first-cluster', '--commands', commands, '--until', '5m');
    expect(code).toBe(1);
    expect(out).toContain('0:02:30  Windows started on NODE1');
  });

  it('ignores the steps from the time of --help-from on, and follows Help', async () => {
    const commands = file(
      'stuck.yaml',
      [
        '- { type: pauseNode, node: NODE2 }',
        '- { wait: 20m, do: { type: holdPowerButton, device: NODE1 } }',
      ].join('\n'),
    );
    const args = ['play', '02-two-of-everything', '--commands', commands, '--help-from', '10m'];
    const { code, out } = await sim(...args, '--json');
    expect([code, JSON.parse(out)]).toMatchObject([
      0,
      { report: { medal: 'gold' }, help: { undone: 0, restarts: 0 } },
    ]);
    expect((await sim(...args)).out).toContain(
      `Help            actions: ${JSON.parse(out).help.actions}, undone: 0`,
    );
  });

  it('lists the findings of a run as text and as JSON', async () => {
    const commands = file('power.yaml', '- { wait: 1m, do: { type: holdPowerButton, device: NODE1 } }');
    const args = ['play', '02-two-of-everything', '--commands', commands];
    const { findings } = JSON.parse((await sim(...args, '--json')).out);
    const text = expect.stringContaining('You cut the power to NODE1');
    expect(findings).toContainEqual({
      id: 'unsafe.powerCut',
      status: 'mistake',
      isCorrected: false,
      at: 60_000,
      text,
    });
    expect((await sim(...args)).out).toContain(`Findings\n  ${findings[0].id}: ${findings[0].text}\n`);
  });

  it('rejects --help-from for a level that has no steps to follow', async () => {
    const { code, errors } = await sim('play', SMALL_CHALLENGE, '--help-from', '0s');
    expect([code, errors]).toEqual([2, expect.stringContaining('Use --help-from with a lab or case')]);
  });

  it('explains why a step was rejected', async () => {
    const commands = file('refused.yaml', '- { type: pressPowerButton, device: NODE1 }');
    const { out } = await sim('play', '01-first-cluster', '--commands', commands, '--until', '1m');
    expect(out).toContain('Step 1 (pressPowerButton) was rejected: The device has no power');
  });

  it('reports steps that are scheduled after the run ends', async () => {
    const commands = file(
      'late.yaml',
      '- { type: pressPowerButton, device: DC1 }\n- { wait: 9h, do: { type: pressPowerButton, device: NODE2 } }',
    );
    const { out } = await sim('play', '01-first-cluster', '--commands', commands);
    expect(out).toContain('Outcome         lost');
    expect(out).toContain('Step 2 (pressPowerButton) was rejected: The run has ended.');
  });

  it.each([
    [['play'], 'Specify one level, save file or cluster description.'],
    [['play', 'nowhere'], 'The level "nowhere" was not found.'],
    [['play', '01-first-cluster', '--seed', 'x'], 'Use a whole number from 0 to 4294967295.'],
    [['play', '01-first-cluster', '--until', 'soon'], 'Use a duration such as 90s'],
    [['play', '01-first-cluster', '--fast'], "unknown option '--fast'"],
    [['play', '01-first-cluster', '--seed'], "'--seed <number>' argument missing"],
    [['play', '01-first-cluster', '--solution', '--commands', 'x'], 'cannot be used with'],
    [
      ['play', '01-first-cluster', '--commands', 'no-such-file.yaml'],
      'The file "no-such-file.yaml" was not found.',
    ],
    [['play', '01-first-cluster', 'another'], "unexpected argument 'another'"],
    [['dance'], "unknown command 'dance'"],
    [[], 'play [options] [level]'],
  ])('exits with 2 for %j', async (args, message) => {
    const { code, out, errors } = await sim(...args);
    expect([code, out]).toEqual([2, '']);
    expect(errors).toContain(message);
  });

  it('reports the file and line of an invalid command', async () => {
    const bad = file(
      'bad.yaml',
      '- { type: pressPowerButton, device: NODE1 }\n- { type: pressPowerButtons, device: NODE1 }\n',
    );
    const { code, errors } = await sim('play', '01-first-cluster', '--commands', bad);
    expect(code).toBe(2);
    expect(errors).toMatch(/bad\.yaml:2:\d+: /);
    const broken = file('broken.yaml', 'steps: [\n');
    expect(await sim('play', '01-first-cluster', '--commands', broken)).toMatchObject({ code: 2 });
  });
});

describe('levels', () => {
  it('fails with --laws if an alternative solution excuses a needless outage', async () => {
    const level = join(mkdtempSync(join(folder, 'level-')), '02-two-of-everything');
    cpSync(new URL('../../../levels/02-two-of-everything', import.meta.url), level, { recursive: true });
    const steps =
      '[{ do: { type: offlineGroup, group: EVS1 } }, { wait: 10m, do: { type: onlineGroup, group: EVS1 } }]';
    const alternative = `alternatives: [{ id: outage, insert: [{ after: start, steps: ${steps} }] }]`;
    appendFileSync(join(level, 'solution.yaml'), `\n${alternative}\n`);
    const { code, out, errors } = await sim('levels', level, '--seeds', '1', '--laws');
    expect(code).toBe(1);
    expect(out).not.toContain('Validation passed');
    expect(errors).toMatch(/Validation failed.*breaks law 5 .*A needless outage never earns gold/s);
    expect(errors).toContain('The alternative solution "outage" excuses this outage.');
  });

  it('reports the position of an unknown key and suggests a correction', async () => {
    const level = brokenLevel('level.yaml', (text) => text.replace('mailUsers', 'mailUser'));
    const { code, errors } = await sim('levels', level);
    expect(code).toBe(2);
    expect(errors).toMatch(
      /level\.yaml:10:1: mailUser: The key "mailUser" is not valid here\.\n {2}Did you mean "mailUsers"\?/,
    );
    expect(errors).not.toMatch(/\bat .*\.ts:\d+/);
  });

  it('suggests a correction for an unknown port', async () => {
    const level = brokenLevel('level.yaml', (text) => text.replace('LAN-SW1/psu1', 'LAN-SW1/psu2'));
    expect((await sim('levels', level)).errors).toContain('Did you mean LAN-SW1/psu1?');
  });

  it('reports invalid YAML and missing files', async () => {
    const level = brokenLevel('text.de.yaml', (text) => `${text}\n]`);
    expect(await sim('levels', level)).toMatchObject({
      code: 2,
      errors: expect.stringContaining('invalid YAML'),
    });
    const bare = brokenLevel('level.yaml', (text) => text);
    rmSync(join(bare, 'solution.yaml'));
    expect(await sim('levels', bare)).toMatchObject({
      code: 2,
      errors: expect.stringContaining('solution.yaml is missing'),
    });
  });

  it('passes with a note if a faulty run earns a better medal than expected', async () => {
    const level = brokenLevel('blunders.yaml', (text) =>
      text.replace(/(id: tries-a-failure[\s\S]*?outcome: won)/, '$1, medal: bronze'),
    );
    const { code, out, errors } = await sim('levels', level, '--seeds', '1');
    expect([code, errors]).toEqual([0, '']);
    expect(out).toContain(
      'Note: seed 1, faulty run tries-a-failure: The run earned a better medal than expected ("gold" instead of "bronze").',
    );
  });

  it('lists the dead ends of a level, which do not fail it', async () => {
    const { code, out } = await sim('levels', '39-one-licence', '--seeds', '1');
    expect(code).toBe(0);
    expect(out).toMatch(
      /Dead end: After \d+ minutes without an action, Help needs a return to an earlier time/,
    );
  });

  it('fails if the reference solution does not win', async () => {
    const level = brokenLevel('solution.yaml', (text) =>
      text.replace(
        'connectCable, cableKind: power, from: NODE2/psu1',
        'disconnectCable, port: NODE2/psu1 }, name: x } # ',
      ),
    );
    const { code, errors } = await sim('levels', level, '--seeds', '1');
    expect(code, errors).toBe(1);
    expect(errors).toContain(
      'Step 3 of the reference solution (disconnectCable) was rejected. No cable is connected to power supply 1 of NODE2. (port.empty)',
    );
  });

  it('names a fault whose target was not found, once and before the other errors', async () => {
    const level = brokenLevel('level.yaml', (text) =>
      text.replace('target: { kind: ownerOfEvs }', 'target: { kind: ownerOfGroup, group: EVS 1 }'),
    );
    const { code, errors } = await sim('levels', level, '--seeds', '1');
    expect(code, errors).toBe(1);
    expect(errors.split('\n')[1]).toContain(
      'The fault power-loss (power) had no effect because its target was not found (kind: ownerOfGroup, group: EVS 1).',
    );
    expect(errors.match(/The fault power-loss/g)).toHaveLength(1);
  });
});

describe('scenario', () => {
  it.each([
    ['step', '{ nodes: [A] }', '{ resume: A }'],
    ['setup command', '{ nodes: [A], nlb: { hosts: [A] } }', '{ wait: 1s }'],
  ])('explains why a %s was rejected', async (_, given, step) => {
    const path = file('rejected.yaml', `cases:\n  - { id: one, given: ${given}, steps: [${step}] }\n`);
    expect((await sim('scenario', path)).out).toMatch(/was rejected: \w+\.\w+.*\n {2}reason: [A-Z].* .*\./);
    const [{ failure }] = JSON.parse((await sim('scenario', path, '--json')).out);
    expect(failure.was).toContain(`was rejected: ${failure.because.reason}`);
  });
});

describe('play --save', () => {
  it('writes a save that replays, and that continues to the result of an uninterrupted run', async () => {
    const save = join(folder, 'played.json');
    const play = async (...args: string[]) => JSON.parse((await sim('play', ...args, '--json')).out);
    const { hash } = await play('00-first-five-minutes', '--solution', '--save', save);
    expect(JSON.parse((await sim('replay', save, '--json')).out)).toMatchObject({ ok: true, hash });
    expect(JSON.parse(readFileSync(save, 'utf8')).createdWith).toMatch(/^[\d.]+\+source$/);
    await play('00-first-five-minutes', '--until', '1m', '--save', save);
    expect((await play('--from', save)).hash).toBe((await play('00-first-five-minutes')).hash);
  });

  it.each([
    ['missing/run.json', 'Create the folder first'],
    ['.', 'Add a file name'],
  ])('names the remedy if %s cannot be written', async (name, remedy) => {
    const result = await sim('play', '00-first-five-minutes', '--until', '1s', '--save', join(folder, name));
    expect(result).toEqual({ code: 2, out: '', errors: expect.stringContaining(remedy) });
  });
});

describe('replay', () => {
  it('verifies a valid save and rejects a modified one', async () => {
    const level = getFirstLevel();
    const session = createSession({ level, seed: 8 });
    runScript(session, level.reference.slice(0, 16), 300_000);
    const save = session.save();
    const good = await sim('replay', file('good.json', JSON.stringify(save)), '--json');
    expect(good.code).toBe(0);
    expect(JSON.parse(good.out)).toMatchObject({ ok: true, hash: save.hash, seed: 8, commands: 16 });
    const bad = await sim('replay', file('bad.json', JSON.stringify({ ...save, seed: 9 })));
    expect(bad).toMatchObject({ code: 2, out: '' });
    expect(bad.errors).toContain('Its checksum does not match');
    expect((await sim('replay', 'no-such-file.json')).code).toBe(2);
  });
});

describe('stress', () => {
  it('tests a finished run, as JSON and as a table', async () => {
    const level = getFirstLevel();
    const session = createSession({ level, seed: 8 });
    runScript(session, level.reference, level.setup.deadlineMs);
    expect(session.frame().world.goal.outcome).toBe('won');
    const save = file('finished.json', JSON.stringify(session.save()));
    const { code, out } = await sim('stress', '--from', save, '--json', '--limit', '10m');
    expect(code).toBe(0);
    expect(JSON.parse(out).trials).toContainEqual({
      fault: 'switch',
      target: { kind: 'device', device: 'LAN-SW1' },
      lostUserMinutes: 10 * level.setup.mailUsers,
      recovered: false,
    });
    expect((await sim('stress', '--from', save)).out).toMatch(/^ARRAY1 +Needs a repair .* EVS1: \d+ users/m);
    for (const flags of [[], ['--from', 'no-such-file.json'], ['--from', save, '--limit', '0s']])
      expect(await sim('stress', ...flags)).toMatchObject({ code: 2, out: '' });
  });
});

describe('a design challenge', () => {
  it('is played with two scores instead of par', async () => {
    const { code, out } = await sim('play', SMALL_CHALLENGE, '--solution');
    expect(code).toBe(0);
    expect(out).toMatch(/^Cost +\$[\d,]+ \(budget: .*\nDowntime +[\d.]+ minutes expected/m);
    expect(out).not.toMatch(/^Par /m);
    expect(JSON.parse((await sim('play', SMALL_CHALLENGE, '--solution', '--json')).out).report).toMatchObject(
      {
        floorUserMs: null,
        design: { cost: expect.any(Number), downtimeMinutes: expect.any(Number) },
      },
    );
  });

  it('is built before its failure test, and says why if it cannot be', async () => {
    const session = createSession({ level: getBuiltInLevel(SMALL_CHALLENGE), seed: 1 });
    const stress = () => sim('stress', '--from', file('design.json', JSON.stringify(session.save())));
    expect(await stress()).toMatchObject({ code: 2, errors: expect.stringContaining('cannot be built') });
    session.submit(loadDesign(getGoldDesign()));
    const { out } = await stress();
    expect(out).toMatch(/^ARRAY1 +Needs a repair .* EVS1: 600 users/m);
    // The UPS outlasts the briefed power failure.
    expect(out).toMatch(/^FEED1 +No interruption/m);
  });
});

describe('commands', () => {
  it('lists every command with its fields and its location in the interface', async () => {
    const list = JSON.parse((await sim('commands', '--json')).out) as {
      type: string;
      place: string;
      fields: { name: string }[];
    }[];
    expect(list.length).toBeGreaterThan(30);
    const connect = list.find(({ type }) => type === 'connectCable');
    expect(connect?.fields.map(({ name }) => name)).toEqual(['cableKind', 'from', 'to']);
    for (const { type, place } of list) expect(place, type).not.toBe('');
    expect((await sim('commands')).out).toContain('connectCable: Plug in a cable');
  });
});

describe('CLI process', () => {
  it('exits with an error code and no stack trace', async () => {
    const root = fileURLToPath(new URL('../../..', import.meta.url));
    const run = spawnSync(process.execPath, ['--import', 'tsx', 'src/cli/main.ts', 'play', 'nowhere'], {
      cwd: root,
      encoding: 'utf8',
    });
    expect([run.status, run.stdout]).toEqual([2, '']);
    expect(run.stderr).toContain('The level "nowhere" was not found.');
    expect(run.stderr).not.toMatch(/\bat .*:\d+:\d+/);
  });
});
