import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { runScenario, scenarioJsonSchema } from '#scenarios';
import { runSimCli } from '../../src/cli/run.ts';
import { parseFile } from './parse-file.ts';

const oneCase = (steps: string, given = 'nodes: [A, B]'): string =>
  `cases:\n  - id: X\n    given: { ${given} }\n    steps:\n${steps}`;

/** Returns the line, path and code of each error in a scenario file. */
function listErrors(text: string): readonly string[] {
  const parsed = parseFile(text);
  return parsed.ok ? [] : parsed.error.map(({ line, path, code }) => `${line} ${path} ${code}`);
}

describe('scenario file validation', () => {
  it('reports an unknown key with its line and a suggested correction', () => {
    const parsed = parseFile(oneCase('      - puase: B\n'));
    expect(parsed).toMatchObject({
      ok: false,
      error: [{ line: 5, code: 'key.unknownMeant', params: { key: 'puase', meant: 'pause' } }],
    });
  });

  it.each([
    ['an undefined name', '      - pause: C\n', ['5 cases[0].steps[0].pause name.unknownMeant']],
    ['two actions in one step', '      - { pause: A, resume: A }\n', ['5 cases[0].steps[0] step.one']],
    ['an action without a target', '      - online: {}\n', ['5 cases[0].steps[0].online step.one']],
    [
      'a state that does not apply to the object',
      '      - expect: { node: A, state: Online }\n',
      ['5 cases[0].steps[0].expect.state name.unknown'],
    ],
    [
      'an expectation without a subject',
      '      - expect: { state: Up }\n',
      ['5 cases[0].steps[0].expect expect.one'],
    ],
    ['a duration without a unit', '      - wait: "5"\n', ['5 cases[0].steps[0].wait value.format']],
    [
      'a fault without a target',
      '      - fault: { kind: sick }\n',
      ['5 cases[0].steps[0].fault key.missing'],
    ],
  ])('rejects %s', (_what, steps, found) => {
    expect(listErrors(oneCase(steps))).toEqual(found);
  });

  it.each([
    ['fileServers: [{ name: FS1 }]', 'wait: 1s', 'given.fileServers'],
    ['quorum: { kind: mns, witness: share }', 'wait: 1s', 'given.quorum.witness'],
    ['quorum: { kind: dynamic, witness: true }', 'wait: 1s', 'given.quorum.witness'],
    ['quorum: dynamic, evs: [{ name: EVS1 }]', 'wait: 1s', 'given.evs'],
    ['quorum: mns', 'expect: { node: A, vote: 1 }', 'expect.vote'],
    ['quorum: mns', 'fault: { kind: witness }', 'fault.kind'],
  ])('rejects the mixed generations in "%s" with "%s"', (given, step, path) => {
    expect(listErrors(oneCase(`      - ${step}\n`, `nodes: [A, B], ${given}`))).toEqual([
      expect.stringContaining(`${path} value.rule`),
    ]);
  });

  it('lists the valid keys of a node definition', () => {
    expect(parseFile(oneCase('      - wait: 1s\n', 'nodes: [{ name: A, vendor: X }]'))).toMatchObject({
      error: [{ code: 'key.unknown', params: { known: 'name, state, components, hardware, software' } }],
    });
  });

  it.each([
    [
      'disks: { do: defragment, node: A, disk: 2 }',
      {
        allowed:
          'initialise, format, letter, mount, unmount, delete, convert, toNtfs, extend, writeSignature',
      },
    ],
    ['disks: { do: letter, node: A, disk: 2, letter: F, size: 1 }', { known: 'do, node, disk, letter' }],
    ['account: { name: ada, do: rename }', { allowed: 'setPassword, lock, unlock, disable, enable' }],
    ['account: { name: ada, do: setPassword }', { key: 'password' }],
    ['systemManager: { do: createRecoveryStorageGroup, server: EVS1 }', { key: 'logPath' }],
    [
      'systemManager: { do: mountStore, server: EVS1, logPath: X }',
      { rule: 'Remove this key. mountStore does not use it.' },
    ],
    ['expect: { store: EVS1 }', { known: 'evs, storageGroup, store' }],
    ['computerObject: { do: restor, of: N1 }', { meant: 'restore' }],
  ])('suggests the alternatives of the step itself for %s', (step, params) => {
    expect(parseFile(oneCase(`      - ${step}\n`))).toMatchObject({ error: [{ params }] });
  });

  it('rejects the entire file if two scenarios have the same ID', () => {
    const twice = `${oneCase('      - wait: 1s\n')}  - id: X\n    given: { nodes: [A] }\n    steps: [{ wait: 1s }]\n`;
    expect(listErrors(twice)).toEqual(['6 cases[1].id name.duplicate']);
  });

  it('matches the published JSON Schema', () => {
    const written = readFileSync(new URL('../../public/scenario.schema.json', import.meta.url), 'utf8');
    expect(JSON.parse(written)).toEqual(JSON.parse(JSON.stringify(scenarioJsonSchema())));
  });
});

describe('scenario runner', () => {
  const failureOf = (steps: string, given?: string) => {
    const parsed = parseFile(oneCase(steps, given));
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
    const [only] = parsed.value;
    if (only === undefined) throw new Error('no case');
    return runScenario(only).failure;
  };

  it('stops at the first failing step and reports the actual state', () => {
    const failure = failureOf('      - wait: 90s\n      - expect: { node: B, state: Down }\n');
    expect(failure).toMatchObject({ step: 2, was: 'node B is Up', atMs: 90_000 });
  });

  it.each([
    ['within', '      - within: { time: 5s, expect: { node: B, state: Down } }\n', 'node B is Up'],
    [
      'always',
      '      - pause: B\n      - always: { for: 5s, expect: { node: B, state: Up } }\n',
      'node B is Paused',
    ],
    ['never', '      - never: { for: 5s, expect: { node: B, state: Up } }\n', 'the condition became true'],
    ['refused', '      - refused: { step: { pause: B } }\n', 'the step was accepted'],
    ['event', '      - expect: { event: 1135 }\n', 'event 1135 was not logged'],
    [
      'at',
      '      - wait: 5s\n      - at: 1s\n',
      'the specified time has already passed (current time: 5000 ms)',
    ],
  ])('reports a failing "%s" step', (_word, steps, was) => {
    expect(failureOf(steps)).toMatchObject({ was });
  });

  it.each([
    ['never: { for: 1s, expect: { store: { evs: EVS1, store: Mail }, mounted: true } }', /^no store matches/],
    ['never: { for: 1s, expect: { store: { evs: EVS9 }, mounted: true } }', /^EVS EVS9 does not exist/],
    ['expect: { backup: { evs: EVS1 }, without: [Mail] }', /^no store matches/],
    ['expect: { complaint: noMailbox, about: EVS9, is: false }', /^EVS EVS9 does not exist/],
    ['expect: { event: 9519, on: EVS1, count: 0 }', /^computer EVS1 does not exist/],
  ])('does not let a misspelled name satisfy "%s"', (step, was) => {
    expect(failureOf(`      - ${step}\n`, 'nodes: [A, B], evs: [{ name: EVS1, owner: a }]')?.was).toMatch(
      was,
    );
  });

  it.each([
    'files: { evs: EVS1, store: Mail, do: move, which: database }',
    'fault: { kind: storeDamaged, evs: EVS1, store: Mail }',
  ])('lists the stores and keeps the reason code if "%s" is rejected', (step) => {
    expect(failureOf(`      - ${step}\n`, 'nodes: [A, B], evs: [{ name: EVS1, owner: A }]')).toMatchObject({
      was: expect.stringMatching(/^the step was rejected: no store matches; EVS1 has First Storage Group/),
      because: { reason: expect.any(String) },
    });
  });

  it('rolls back the entire step if any part of it is rejected', () => {
    const given = 'nodes: [A, B], groups: [{ name: G, owner: A, resources: [{ name: R1 }, { name: R2 }] }]';
    // The threshold change is valid, but an online resource cannot gain a dependency (R-25, R-30a).
    const partlyValid = '{ resource: R1, threshold: 0, dependsOn: [R2] }';
    const outcome = (step: string) =>
      failureOf(
        `${step}      - fail: R1\n      - wait: 20s\n      - expect: { group: G, owner: A }\n`,
        given,
      );
    expect(outcome(`      - refused: { step: { set: ${partlyValid} } }\n`)).toBeNull();
    expect(outcome('      - set: { resource: R1, threshold: 0 }\n')).toMatchObject({ step: 4 });
  });

  it('detects a transient state that a resource enters and leaves at the same timestamp', () => {
    const given = 'nodes: [A, B], groups: [{ name: G, owner: A, resources: [{ name: R1 }] }]';
    const crash = '      - fault: { kind: crash, resource: R1 }\n';
    const onceCrashed = (step: string) => failureOf(`${crash}      - ${step}\n`, given);
    expect(onceCrashed('never: { for: 30s, expect: { resource: R1, state: Failed } }')).toMatchObject({
      step: 2,
    });
    expect(onceCrashed('always: { for: 30s, expect: { resource: R1, stateNot: Failed } }')).toMatchObject({
      was: 'resource R1 is Failed',
    });
    expect(
      onceCrashed('within: { time: 5s, expect: { resource: R1, state: Failed, owner: B } }'),
    ).not.toBeNull();
  });

  it('does not count a read-only command as the last action', () => {
    const given = 'nodes: [A, B], groups: [{ name: G, owner: A, resources: [{ name: R1 }] }]';
    const steps = [
      'move: { group: G, to: B }',
      'wait: 1m',
      'run: cluster group',
      'expect: { started: [R1] }',
    ];
    expect(failureOf(steps.map((step) => `      - ${step}\n`).join(''), given)).toBeNull();
  });

  it('accepts explicitly specified default values', () => {
    const resource =
      '{ name: R1, type: Generic Application, dependsOn: [], possibleOwners: [], restart: true }';
    const group = `{ name: G, owner: A, preferredOwners: [], antiAffinity: [], failback: prevent, resources: [${resource}] }`;
    const moved =
      '      - move: { group: G, to: B }\n      - within: { time: 20s, expect: { group: G, owner: B } }\n';
    expect(failureOf(moved, `nodes: [A, B], groups: [${group}]`)).toBeNull();
  });

  it('rejects an initial state that commands cannot produce', () => {
    const given =
      'nodes: [A, B], groups: [{ name: G, owner: A, resources: [{ name: N, type: Network Name }] }]';
    expect(failureOf('      - wait: 1s\n', given)).toMatchObject({
      step: 0,
      was: 'createResource was rejected: resource.dependencyMissing (IP Address)',
    });
  });
});

describe('NLB scenarios', () => {
  const failureOf = (given: string, steps: string) => {
    const parsed = parseFile(oneCase(steps, given));
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
    return parsed.value.map((each) => runScenario(each).failure?.was ?? null)[0];
  };
  const two = 'nodes: [A], nlb: { hosts: [H1, H2] }';

  it('can run without a server cluster and report unmet host expectations', () => {
    const share = '      - expect: { nlbHost: H1, share: { atLeast: 0.6 } }\n';
    expect(failureOf('nodes: [], nlb: { hosts: [H1, H2] }', share)).toBe(
      'host H1 handles 50% of the traffic on port 0',
    );
    expect(failureOf(two, '      - expect: { nlbHost: H1, share: { atMost: 49 } }\n')).toContain('50%');
    expect(failureOf(two, '      - expect: { nlbHost: H1, state: Stopped }\n')).toBe('host H1 is Converged');
    expect(failureOf(two, '      - expect: { nlbHost: A, state: Stopped }\n')).toBe(
      'NLB host A does not exist',
    );
  });

  it('cannot use server cluster nodes as hosts (L-59)', () => {
    expect(failureOf('nodes: [A], nlb: { hosts: [A] }', '      - wait: 1s\n')).toBe(
      'createNlbCluster was rejected: nlb.clusterMember (A)',
    );
  });

  it('must define an NLB cluster if they have no nodes, and can refer only to known hosts', () => {
    expect(listErrors(oneCase('      - wait: 1s\n', 'nodes: []'))).toEqual([
      '3 cases[0].given.nodes key.missing',
    ]);
    expect(listErrors(oneCase('      - expect: { nlbHost: H3, state: Stopped }\n', two))).toEqual([
      '5 cases[0].steps[0].expect.nlbHost name.unknownMeant',
    ]);
  });
});

describe('scenario command', () => {
  const runCommand = async (...args: readonly string[]) => {
    const lines: string[] = [];
    const add = (text: string) => void lines.push(text);
    const code = await runSimCli(['scenario', ...args], { line: add, error: add });
    return { code, text: lines.join('\n') };
  };

  it('runs a single scenario from a folder and prints JSON', async () => {
    const { code, text } = await runCommand(
      'test/scenarios',
      '--only',
      'G-9-an-empty-group-reads-offline',
      '--json',
    );
    expect(code).toBe(0);
    expect(JSON.parse(text)).toEqual([
      { id: 'G-9-an-empty-group-reads-offline', cites: ['G-2', 'G-9'], failure: null, ok: true },
    ]);
  });

  it('shows everything that a failed command line printed', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'scenario-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, 'run.yaml'), oneCase('      - run: ipconfig /all & cd Nowhere\n'));
    const { text } = await runCommand(folder);
    expect(text).toContain('output: Windows IP Configuration');
    expect(text).toContain('output: The system cannot find the path specified.');
  });

  it('exits with code 2 if a file or scenario is missing', async () => {
    expect(await runCommand('nowhere.yaml')).toMatchObject({ code: 2 });
    expect(await runCommand('test/scenarios', '--only', 'N-0')).toMatchObject({ code: 2 });
    expect(await runCommand()).toMatchObject({ code: 2 });
  });
});
