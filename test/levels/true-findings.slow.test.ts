import { describe, expect, it } from 'vitest';
import { listBuiltInLevelIds } from '#courseware';
import type { Command } from '#domain';
import { WRAP_UP_MS } from '#domain/selectors';
import { exhaust, minutes, ms, seconds } from '#kernel';
import type { CompiledLevel } from '#levels';
import {
  analyzeRunStepwise,
  closeCopy,
  createSession,
  findEarlyTest,
  followHelp,
  getNextStep,
  listDirectoryClients,
  needsDirectory,
  runScript,
  type Session,
} from '#session';
import { reportFindings } from '../../src/cli/finding-report.ts';
import { readJsonFixture } from '../released/fixtures.ts';
import { nextRules, openSaveOrThrow } from '../released/saved-runs.ts';
import { checkClaim } from '../support/claim-checker.ts';
import { startDnsLab, wait, worldOf } from '../support/sandbox-lab.ts';
import { loadEnglish } from '../unit/inspector/support.ts';
import { getBuiltInLevel } from './support.ts';

type Step = readonly [atSeconds: number, command: Command];

function play(number: string, seed: number, steps: readonly Step[]): Session {
  const id = listBuiltInLevelIds().find((one) => one.startsWith(number)) ?? expect.fail(number);
  const session = createSession({ level: getBuiltInLevel(id), seed });
  for (const [at, command] of steps) {
    session.advanceTo(seconds(at));
    expect(session.submit(command, 'trainee:1')).toMatchObject({ ok: true });
  }
  return session;
}

function analyze(session: Session) {
  const { findings, fixes } = exhaust(analyzeRunStepwise(session));
  const claims = [...findings, ...fixes].flatMap((one) => one.claims);
  expect(claims.filter((claim) => !checkClaim(session, claim))).toEqual([]);
  return { findings, fixes, texts: reportFindings(session, findings).map(({ text }) => text) };
}

function abandon(session: Session) {
  runScript(session, [], session.level.setup.deadlineMs + WRAP_UP_MS + 1);
  return analyze(session);
}

type Port = `${string}/${string}`;
const connect = (cableKind: 'power' | 'lan' | 'fc', from: Port, to: Port): Command => ({
  type: 'connectCable',
  cableKind,
  from,
  to,
});
const unplug = (port: Port): Command => ({ type: 'disconnectCable', port });

describe('a finding says only what a replay confirms (F6)', () => {
  it('names the possible owners and the offline group, and not a cord that the level does not need', () => {
    const { texts } = abandon(
      play('41', 2, [
        [335, connect('lan', 'DC1/nic1', 'LAN-SW1/1')],
        [1526, { type: 'setResourceProperties', resource: 'Disk S:', possibleOwners: ['NODE1', 'NODE2'] }],
      ]),
    );
    expect(texts).toEqual([
      expect.stringMatching(
        /^Not all nodes were possible owners .*“EVS1” group is not fully online.* Bring EVS1 online\./,
      ),
    ]);
  });

  it('charges an outage to the action that prolonged it', () => {
    const { texts } = abandon(
      play('61', 1, [
        [10, { type: 'restartComputer', node: 'NODE1' }],
        [62, { type: 'setLunMask', disk: 2, nodes: [] }],
      ]),
    );
    expect(texts[0]).toMatch(/you hid LUN 2 .* 57381 user-minutes less\. Present LUN 2 to all servers\./);
    expect(texts.find((text) => text.includes('restarted NODE1'))).toMatch(
      /By itself.* it cost 199 user-minutes/,
    );
  });

  it('blames a stopped cluster on the action that stopped it, and starts it', () => {
    const steps = [
      [0, 'drainNode'],
      [60, 'installUpdate'],
      [300, 'restartComputer'],
      [480, 'resumeClusterNode'],
    ] as const;
    const { texts } = abandon(
      play('70', 1, [
        ...steps.map(([at, type]): Step => [at, { type, node: 'NODE2' }]),
        [540, { type: 'stopCluster' }],
      ]),
    );
    expect(texts[0]).toMatch(/^At 0:09:00, you stopped the cluster\..* Start the Cluster service on NODE1\./);
    expect(texts.join()).not.toMatch(/update.*NODE2/);
  });

  it('joins a weakness that users felt with the open step that removes it, and counts the work as begun', () => {
    const steps = [
      [0, 'drainNode', 'NODE2'],
      [60, 'installUpdate', 'NODE2'],
      [300, 'restartComputer', 'NODE2'],
      [900, 'installUpdate', 'NODE1'],
      [1140, 'restartComputer', 'NODE1'],
    ] as const;
    const { findings, texts } = abandon(
      play(
        '70',
        1,
        steps.map(([at, type, node]): Step => [at, { type, node }]),
      ),
    );
    expect(findings[0]?.id).toBe('unfinished.weakness.nodePaused');
    expect(texts.filter((text) => text.includes('Resume NODE2'))).toHaveLength(1);
  });

  it.each([
    ['logs-on-for-once', 'unfinished.objective.cluster'],
    ['buys-the-wrong-edition', 'deadEnd.placeDevice'],
  ])('blames a server that cannot work, but not a card for another valid design: %s', (blunder, id) => {
    const level = getBuiltInLevel('09-from-the-catalogue');
    const session = createSession({ level, seed: 1 });
    runScript(
      session,
      level.blunders.find((one) => one.id === blunder)?.script ?? [],
      level.setup.deadlineMs,
    );
    expect(abandon(session).findings.map((one) => one.id)).toEqual([id]);
  });

  it('begins with the cause that keeps users from working', () => {
    expect(abandon(play('75', 1, [])).texts[0]).toMatch(/DNS server.* Users need this/);
  });

  it('lists only the actions that a fix needed, in their order', () => {
    const detour: readonly Step[] = [
      [60, { type: 'removePart', part: 'NODE2/hba1/cable' }],
      [70, { type: 'installPart', part: 'NODE2/hba1/cable' }],
    ];
    const { session } = followHelp(play('63', 1, detour));
    const [fix] = analyze(session).fixes;
    expect(fix?.actions.map(({ command }) => JSON.stringify(command))).toEqual([
      expect.stringMatching(/removePart.*NODE1/),
      expect.stringMatching(/installPart.*NODE1/),
    ]);
  });

  it('includes the cable in the fix of the first lab', () => {
    const [fix] = analyze(followHelp(play('00', 1, [])).session).fixes;
    expect(fix?.actions.map(({ command }) => command.type)).toContain('connectCable');
  });
});

/** Plays a level's solution after changing it. */
function playChanged(
  id: string,
  change: (script: CompiledLevel['reference']) => CompiledLevel['reference'],
  untilMs?: number,
) {
  const level = getBuiltInLevel(id);
  const session = createSession({ level, seed: 1 });
  runScript(session, change(level.reference), untilMs ?? level.setup.deadlineMs);
  return session;
}

it('lists the last fix, although the test of the lab takes its redundancy away again', () => {
  for (const order of ['slice', 'toReversed'] as const) {
    const session = playChanged('02-two-of-everything', (script) => script[order]());
    const { fixes } = analyze(session);
    expect(fixes.map(({ actions }) => actions.map(({ command }) => command))).toEqual(
      session
        .log()
        .slice(0, 5)
        .map(({ command }) => [command]),
    );
  }
});

describe('a dial-tone recovery', () => {
  const id = '44-dial-tone-recovery';

  it('without the swap is told to swap, and not to take a step that it took with another folder', () => {
    const merge = getBuiltInLevel(id).tempting?.find((one) => one.id === 'merges-old-mail')?.script ?? [];
    const withOwnFolder = merge.map((step) =>
      step.command.type === 'moveDataFile'
        ? { ...step, command: { ...step.command, destination: 'S:\\Old\\priv1.edb' } }
        : step,
    );
    const { findings, texts } = analyze(playChanged(id, () => withOwnFolder));
    expect(texts[0]).toContain('Move S:\\RSG\\priv1.edb to S:\\Exchsrvr\\MDBDATA\\priv1.edb.');
    expect(texts[0]).not.toContain('Damaged');
    expect(findings[0]?.scene?.place).toBeNull();
  });

  it('without Last Restore Set is told to run hard recovery, and not to restore again (D-38)', () => {
    const forget = (script: CompiledLevel['reference']) =>
      script
        .slice(0, 5)
        .map((step) =>
          step.command.type === 'restoreStore'
            ? { ...step, command: { ...step.command, lastRestoreSet: false, mountAfterRestore: false } }
            : step,
        );
    expect(getNextStep(playChanged(id, forget, minutes(240))).step).toMatchObject({
      command: { type: 'runDatabaseTool', tool: 'hardRecovery', storageGroup: 'Recovery Storage Group' },
    });
  });
});

it('completes a run whose first steps were taken with the clock stopped', () => {
  const session = play('63', 412312, [
    [0, unplug('FC-SW1/1')],
    [0, connect('fc', 'NODE1/hba1', 'FC-SW1/3')],
  ]);
  session.advanceTo(seconds(1));
  const { session: end, ...counts } = followHelp(session);
  expect([end.report().outcome, counts]).toMatchObject(['won', { undone: 0, restarts: 0 }]);
});

describe('a mistake with the clock stopped', () => {
  const mistake: readonly Step[] = [
    [0, connect('power', 'NODE1/psu1', 'PDU-A/out1')],
    [0, connect('power', 'NODE1/psu2', 'PDU-A/out4')],
  ];

  it('is retried from its place in the log (F9)', () => {
    const session = closeCopy(play('51', 1, mistake));
    const { at, logLength } = analyze(session).findings[0]?.retryFrom ?? expect.fail();
    expect(
      session
        .fork(ms(at), logLength)
        .log()
        .map(({ command }) => command),
    ).toEqual([mistake[0]?.[1]]);
  });

  it('is still a lesson after it has been corrected, and costs no medal (F8)', () => {
    const { session } = followHelp(play('51', 1, [...mistake, [0, unplug('NODE1/psu2')]]));
    expect(session.report().medal).toBe('gold');
    expect(analyze(session).texts).toEqual([
      expect.stringMatching(/Both power supplies of NODE1 were on PDU-A\..* You corrected this/),
    ]);
  });
});

it('gives no credit for a hardware failure of the wrong device, and points to the lights', () => {
  const { session: solved } = followHelp(play('63', 1, []));
  const session = solved.fork(solved.frame().world.now, solved.log().length - 1);
  session.submit({ type: 'closeIncident', component: 'NODE2', cause: 'hardwareFailure' }, 'trainee:1');
  expect(session.report().diagnosis?.grade).toBe('incorrect');
  expect(analyze(session).texts.at(-1)).toContain('lights');
});

describe('advice can be followed (F2)', () => {
  /** Plays a level's solution with other values in one type of command. */
  function playWith(levelId: string, type: Command['type'], values: object): Session {
    const session = createSession({ level: getBuiltInLevel(levelId), seed: 1 });
    const { reference } = session.level;
    const last = reference.findIndex(({ command }) => command.type === type);
    const script = reference
      .slice(0, last + 1)
      .map((step, index) => (index === last ? { ...step, command: { ...step.command, ...values } } : step));
    runScript(session, script, minutes(15));
    return session;
  }

  it.each([
    [
      '68-validate-and-create',
      'createFailoverCluster',
      { cluster: 'FILECLUST' },
      /named FILECLUST instead of FILECLUS\..* Rename/,
    ],
    [
      '12-room-for-everyone',
      'createMailboxStore',
      { database: 'U:\\Exchsrvr\\Sales.edb' },
      /on drive U: instead of T:.* Move the database/,
    ],
  ] as const)('repairs a wrong value in %s without an undo', (levelId, type, values, text) => {
    expect(abandon(playWith(levelId, type, values)).texts[0]).toMatch(text);
    const helped = followHelp(playWith(levelId, type, values));
    expect(helped).toMatchObject({ undone: 0, restarts: 0 });
    expect(helped.session.report().medal).toBe('gold');
  });

  it('includes the step without which a repair is rejected', () => {
    const { texts } = abandon(play('71', 1, [[120, { type: 'setWitness', witness: { kind: 'none' } }]]));
    expect(texts[0]).toMatch(/you removed the witness\..* Turn on MGMT1\. Make \S+ the witness\./);
  });

  it('names the cord of a cause, and reconnects a server before using its console for Active Directory', () => {
    const start = () =>
      play('47', 327281, [
        [300, unplug('NODE1/nic1')],
        [305, unplug('NODE2/psu2')],
      ]);
    expect(abandon(start()).texts).toContainEqual(
      expect.stringMatching(/No redundant power feed \(NODE2\)\. Connect power supply 1 of NODE2/),
    );
    const clients: number[] = [];
    followHelp(start(), {
      onStep(step, session) {
        if (step.kind === 'act' && needsDirectory(step.command))
          clients.push(listDirectoryClients(session.frame().world).length);
      },
    });
    expect(clients).toEqual([expect.toSatisfy((count: number) => count > 0)]);
  });

  it('does not report a repaired cable as open because its node is off', () => {
    const { findings } = abandon(
      play('47', 1, [
        [120, { type: 'holdPowerButton', device: 'NODE1' }],
        [140, { type: 'connectCable', cableKind: 'crossover', from: 'NODE1/nic2', to: 'NODE2/nic2' }],
      ]),
    );
    expect(findings.map(({ id }) => id).filter((id) => id.includes('heartbeat'))).toEqual([]);
    expect(findings[0]?.id).toBe('unsafe.powerCut');
  });
});

it('does not call an unplugged cable harmless if an objective had to wait for it', async () => {
  await loadEnglish();
  const session = startDnsLab();
  session.submit(unplug('NODE2/hba1'), 'trainee:1');
  session.submit({ type: 'callTechnician', fault: 'dnsServer', target: { kind: 'cluster' } }, 'trainee:1');
  wait(session, minutes(10));
  session.submit(connect('fc', 'NODE2/hba1', 'ARRAY1/a1'), 'trainee:1');
  session.submit({ type: 'closeIncident' }, 'trainee:1');
  expect(session.report().outcome).toBe('won');
  expect(exhaust(analyzeRunStepwise(session)).needlessChanges).toEqual([]);
});

it('names an unplugged cable by only one of its ends', () => {
  const [text] = analyze(play('02', 1, [[60, unplug('NODE1/psu1')]])).texts;
  expect(text).toMatch(
    /you unplugged the cable at power supply 1 of NODE1\..* That cable is still unplugged/,
  );
});

it('offers no retry of a run that had ended before an upgrade', async () => {
  const session = play('06', 7, []);
  expect(abandon(session).findings[0]?.retryFrom).toBeDefined();
  const { findings } = exhaust(analyzeRunStepwise(await openSaveOrThrow(session.save(), nextRules)));
  expect(new Set(findings.map(({ retryFrom }) => retryFrom))).toEqual(new Set([undefined]));
});

describe('a power strip that fails before the cabling is finished', () => {
  const node1 = connect('power', 'NODE1/psu2', 'UPS-A/out3');
  const array = connect('power', 'ARRAY1/psu2', 'UPS-A/out5');
  const others = [connect('power', 'NODE2/psu2', 'UPS-A/out4'), connect('fc', 'NODE1/hba2', 'ARRAY1/b0')];

  function playToFailure(commands: readonly Command[]): Session {
    const session = play(
      '02',
      1,
      commands.map((command) => [0, command]),
    );
    while (findEarlyTest(worldOf(session)) === null && worldOf(session).now < minutes(90))
      wait(session, minutes(1));
    return session;
  }

  it("credits the correction to the cord, and not to the technician's repair", async () => {
    const session = await openSaveOrThrow(readJsonFixture('12/02-two-of-everything.middle.json'));
    session.submit(unplug('ARRAY1/psu2'), 'trainee:1');
    session.advanceTo(minutes(77));
    session.submit(array, 'trainee:1');
    wait(session, minutes(9));
    const { findings } = exhaust(analyzeRunStepwise(followHelp(session).session));
    expect(findings).toMatchObject([
      { id: 'weakness.singleFeed', correctedAt: minutes(77) },
      { id: 'failedTest' },
    ]);
  });

  it('does not report the correction of a mistake as a late step too', () => {
    const wrong = [
      connect('power', 'NODE1/psu2', 'PDU-A/out4'),
      connect('power', 'ARRAY1/psu2', 'PDU-A/out5'),
    ];
    const { findings } = analyze(followHelp(playToFailure([...wrong, ...others])).session);
    expect(findings.slice(0, 3).map(({ id }) => id)).toEqual(['wiring.power', 'wiring.power', 'failedTest']);
  });

  it('says what the open objective lacked', () => {
    const { texts } = analyze(followHelp(playToFailure([node1, array, ...others])).session);
    expect(texts).toEqual([
      expect.stringMatching(/still open: .* NODE2 did not have two working storage paths\./),
    ]);
  });
});
