import { describe, expect, it } from 'vitest';
import { listBuiltInLevelIds } from '#courseware';
import { createTranslator } from '#courseware/translate';
import type { Command } from '#domain';
import { WRAP_UP_MS } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import type { ClusterDescription } from '#levels';
import { createWording, type ReportContents, renderReport } from '#report';
import {
  createClusterLevel,
  createRunbook,
  createSession,
  findRemedy,
  forkForFailureTest,
  getLevelActivity,
  listFailures,
  type Runbook,
  runScript,
  runTrial,
  type Session,
  TRIAL_LIMIT_MS,
} from '#session';
import { getWorldAtLogStart } from '../../../src/session/initial-world.ts';
import { replayFromCheckpoint } from '../../../src/session/timeline.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { expectSameConfiguration, typeLines } from '../../support/typed-lines.ts';

const hosts = (...names: readonly string[]) => names.map((name) => ({ name }));
const [A, B, C, MAIL] = ['LON-MAILBOX-001', 'LON-MAILBOX-002', 'LON-MAILBOX-003', 'LON-MAIL'];
const london: ClusterDescription = {
  domain: 'ad.fabrikam.test',
  nodes: hosts(A, B, C),
  services: [{ name: MAIL, users: 800 }],
};

const start = (description = london) =>
  createSession({ level: createClusterLevel(description, 'sandbox.own-1'), seed: 1 });
const now = (session: Session) => session.frame().world.now;
const render = (contents: ReportContents, language: 'en' | 'de' = 'en') =>
  renderReport(contents, createWording(language, createTranslator(language)));
const sumEntries = ({ entries }: Runbook) =>
  entries.flatMap(({ interruptions }) => interruptions).reduce((sum, { userMs }) => sum + userMs, 0);

function rehearse(session: Session, commands: readonly Command[]): Session {
  for (const command of commands) {
    expect(session.submit(command, 'trainee:1'), command.type).toMatchObject({ ok: true });
    session.advanceTo(ms(now(session) + minutes(12)));
  }
  return session;
}

/** Types each line that checks a step just before the next step. It must succeed and change nothing. */
function expectChecksToRun(session: Session, { entries }: Runbook): void {
  const steps = entries.filter((entry) => entry.kind === 'step');
  const log = session.log();
  let checkpoint = { world: getWorldAtLogStart(session), logLength: 0 };
  let position = -1;
  const worlds = steps.map((step) => {
    position = log.findIndex(
      ({ at, command }, index) => index > position && at === step.at && command.type === step.command.type,
    );
    const world = replayFromCheckpoint(checkpoint, log.slice(0, position), ms(step.at));
    checkpoint = { world, logLength: position };
    return world;
  });
  for (const [index, { checkLines }] of steps.entries()) {
    if (checkLines === null) continue;
    const world = worlds[index + 1] ?? session.frame().world;
    for (const line of checkLines.lines) {
      const typed = typeLines(world, { ...checkLines, lines: [line] });
      expect.soft(typed.exitCode, typed.transcript).toBe(0);
      expect(typed.world.events).toHaveLength(world.events.length);
    }
  }
}

function test(description: ClusterDescription) {
  const world = forkForFailureTest(start(description).frame().world);
  return { world, trials: listFailures(world).map((failure) => runTrial(world, failure, TRIAL_LIMIT_MS)) };
}

describe('a runbook', () => {
  it.each<[string, ClusterDescription, readonly Command[]]>([
    [
      '2003',
      london,
      [
        { type: 'moveGroup', group: MAIL, to: C },
        { type: 'pauseNode', node: A },
        { type: 'restartComputer', node: A },
        { type: 'resumeNode', node: A },
        {
          type: 'setGroupProperties',
          group: MAIL,
          preferredOwners: [C, A],
          failback: { kind: 'window', from: 1, to: 4 },
        },
        { type: 'createGroup', group: 'R&D tools', description: '', preferredOwners: [] },
      ],
    ],
    [
      'current',
      { ...london, generation: 'current' },
      [
        { type: 'drainNode', node: A, to: B },
        { type: 'installUpdate', node: A },
        { type: 'restartComputer', node: A },
        { type: 'resumeClusterNode', node: A, failback: 'immediate' },
        { type: 'setWitness', witness: { kind: 'none' } },
      ],
    ],
  ])('gives the same configuration when it is typed into a new %s cluster', (_, description, commands) => {
    const session = rehearse(start(description), commands);
    const { entries } = createRunbook(session);
    expect(entries).toHaveLength(commands.length);
    let typed = start(description).frame().world;
    for (const entry of entries) {
      const { world } = typeLines(typed, (entry.kind === 'step' && entry.lines) || expect.fail());
      typed = expectSameConfiguration(world, world);
    }
    expectSameConfiguration(session.frame().world, typed);
  });

  it.each<[NonNullable<ClusterDescription['generation']>, readonly string[]]>([
    [
      '2003',
      [`cluster group ${MAIL} /status`, `cluster node ${A} /status`, 'cluster res "Cluster Name" /status'],
    ],
    ['current', [`Get-ClusterGroup ${MAIL}`, `Get-ClusterNode ${A}`, "Get-ClusterResource 'Cluster Name'"]],
  ])('has a line that shows each result on a %s cluster', (generation, [group, node, resource]) => {
    const session = start({ ...london, generation });
    for (const [command, line, state] of [
      [{ type: 'moveGroup', group: MAIL, to: C }, group, /online/i],
      [{ type: 'pauseNode', node: A }, node, /paused/i],
      [{ type: 'shutDownComputer', node: A }, node, /down/i],
      [{ type: 'offlineResource', resource: 'Cluster Name' }, resource, /offline/i],
    ] as const) {
      const runbook = createRunbook(rehearse(session, [command]));
      const step = runbook.entries.at(-1);
      const checkLines = (step?.kind === 'step' && step.checkLines) || expect.fail(command.type);
      expect(checkLines.lines).toContain(line);
      expect(typeLines(session.frame().world, checkLines).transcript).toMatch(state);
      expect(render({ title: '', runbook })).toContain(
        `<code>${checkLines.lines[0]}</code>\n`.replace(/["']/g, (one) => `&#${one.charCodeAt(0)};`),
      );
    }
  });

  it('checks the update and the paused state after the restart of a drained node', () => {
    const session = rehearse(start({ ...london, generation: 'current' }), [
      { type: 'drainNode', node: A, to: B },
      { type: 'installUpdate', node: A },
      { type: 'restartComputer', node: A },
      { type: 'resumeClusterNode', node: A, failback: 'immediate' },
      { type: 'restartComputer', node: A },
    ]);
    const runbook = createRunbook(session);
    const none = { pausedNodes: [], updatedNodes: [] };
    expect(runbook.entries).toMatchObject([none, none, { pausedNodes: [A], updatedNodes: [A] }, none, none]);
    expectChecksToRun(session, runbook);
    const page = render({ title: '', runbook });
    expect(page).toContain(`Get-HotFix -Id KB5099001 -ComputerName ${A}`);
    expect(page).toContain(`The state of ${A} is Paused.`);
    expect(page).toContain('Replace KB5099001 with your own value.');
  });

  it.each([
    ['en', '1,200', 'its preferred owners'],
    ['de', '1.200', 'die bevorzugten Besitzer'],
  ] as const)(
    'groups the digits of a number of users, and names what was assumed (%s)',
    (language, users, assumed) => {
      const session = start({ ...london, generation: 'current', services: [{ name: MAIL, users: 1200 }] });
      const cluster = { world: session.frame().world, trials: [] };
      const runbook = createRunbook(rehearse(session, [{ type: 'moveGroup', group: MAIL, to: C }]));
      const page = render({ title: '', cluster, runbook }, language).replace(/<svg.*<\/svg>/s, '');
      expect(page).toContain(`>${users}</td>`);
      expect(page).not.toMatch(/\b1200\b/);
      expect(page).toContain(assumed);
    },
  );

  it('leaves out rejected and undone steps, and shows a fault as an event with the failure test’s downtime', () => {
    const session = start();
    session.submit({ type: 'resumeNode', node: 'MISSING' }, 'trainee:1');
    session.submit({ type: 'pauseNode', node: B }, 'trainee:1');
    session.takeBack(session.log().at(-1)?.seq ?? 0);
    const trial =
      test(london).trials.find(({ part }) => part.kind === 'device' && part.name === A) ?? expect.fail();
    session.submit({ type: 'injectFault', fault: trial.fault, target: trial.target }, 'instructor');
    session.advanceTo(minutes(30));
    expect(createRunbook(session).entries).toMatchObject([
      { kind: 'event', interruptions: [{ service: MAIL, users: 800, userMs: trial.lostUserMs }] },
    ]);
  });

  it('follows a step that was exported with the clock stopped to its end, and names what it left', () => {
    const session = start();
    session.submit({ type: 'pauseNode', node: B }, 'trainee:1');
    session.submit({ type: 'moveGroup', group: MAIL, to: C }, 'trainee:1');
    const runbook = createRunbook(session);
    session.advanceTo(minutes(30));
    expect(runbook).toMatchObject({
      wasInProgress: true,
      lostUserMs: session.report().lostUserMs,
      weaknesses: [{ weakness: 'nodePaused', subject: B }],
      entries: [{ interruptions: [] }, { interruptions: [{ users: 800, isOngoing: false }] }],
    });
  });

  it('reports an outage that has only just begun', () => {
    const session = start();
    session.submit(
      {
        type: 'dismountStore',
        node: A,
        server: MAIL,
        storageGroup: 'First Storage Group',
        store: `Mailbox Store (${MAIL})`,
      },
      'trainee:1',
    );
    expect(createRunbook(session).entries).toMatchObject([
      { lines: null, interruptions: [{ users: 800, isOngoing: true }] },
    ]);
  });

  it('prints no password, and keeps markup and quotation marks as text', () => {
    const session = rehearse(start(), [
      { type: 'changeServicePassword', password: 'Real-secret-1', oldPassword: 'Heart-8eat' },
      {
        type: 'createGroup',
        group: "O'Neil & Co",
        description: '<img src=x onerror="alert(1)">',
        preferredOwners: [],
      },
    ]);
    const page = render({ title: '<script>"', runbook: createRunbook(session) });
    expect(page).toContain('Replace PASSWORD, OLD-PASSWORD with');
    expect(page).toContain('O&#39;Neil &#38; Co');
    expect(page).not.toMatch(/Real-secret|Heart-8eat|<script|<img/);
  });

  const levels = listBuiltInLevelIds()
    .map(getBuiltInLevel)
    .filter((level) => getLevelActivity(level).score === 'downtime');
  it.each(levels.map(({ id }) => id))(
    'of the solution of %s accounts for the run’s downtime in both languages',
    (id) => {
      const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
      runScript(session, session.level.reference, session.level.setup.deadlineMs + WRAP_UP_MS + 1);
      const runbook = createRunbook(session);
      expect([runbook.lostUserMs, sumEntries(runbook)]).toEqual([
        session.report().lostUserMs,
        session.report().lostUserMs,
      ]);
      expectChecksToRun(session, runbook);
      for (const language of ['en', 'de'] as const)
        expect(
          render({ title: id, runbook }, language).match(
            /.{0,40}(\{\{|undefined|\b(report|commands|timeline|debrief|values):\w+\.).{0,40}/,
          )?.[0],
        ).toBeUndefined();
    },
  );
});

describe('the failures in a report', () => {
  it('are the failure test’s, the worst first', () => {
    const cluster = test(london);
    const losses = [...render({ title: '', cluster }).matchAll(/<small>[^<]*?([\d,]+) user-minutes/g)].map(
      ([, loss]) => loss,
    );
    const expected = cluster.trials
      .filter(({ outages }) => outages.length > 0)
      .toSorted((a, b) => Number(a.recovered) - Number(b.recovered) || b.lostUserMs - a.lostUserMs);
    expect(losses).toEqual(
      expected.map(({ lostUserMinutes }) => Math.round(lostUserMinutes).toLocaleString('en-US')),
    );
  });

  const twoControllers = { controllers: hosts('DC1', 'DC2') };
  it.each<[string, string, Partial<ClusterDescription>, Partial<ClusterDescription>]>([
    ['standby', A, { services: [{ name: MAIL, owners: [A] }] }, {}],
    ['vote', A, { nodes: hosts(A, B), cluster: { quorum: 'majority' } }, { cluster: { quorum: 'majority' } }],
    ['controller', 'DC1', {}, twoControllers],
    ['switch', 'LAN-SW1', {}, { ...twoControllers, redundancy: { switches: 2 } }],
    ['path', 'FC-SW1', { redundancy: { storagePaths: 1 } }, {}],
    ['power', 'PDU-A', { redundancy: { powerFeeds: 1 } }, { ...twoControllers, redundancy: { switches: 2 } }],
    ['frontEnd', 'WEB1', { frontEnds: hosts('WEB1') }, { frontEnds: hosts('WEB1', 'WEB2') }],
    ['quorumDisk', 'Q', {}, { cluster: { quorum: 'majority' } }],
  ])('have the remedy %s for %s, and that remedy works', (kind, name, weak, fixed) => {
    const [before, after] = [test({ ...london, ...weak }), test({ ...london, ...fixed })];
    const find = ({ trials }: typeof before) =>
      trials.find(({ part }) =>
        'name' in part ? part.name === name : part.kind === 'disk' && part.letter < 'S' && name === 'Q',
      ) ?? expect.fail();
    expect([find(before).recovered, findRemedy(before.world, find(before), before.trials).kind]).toEqual([
      false,
      kind,
    ]);
    expect(find(after).recovered).toBe(true);
  });
});
