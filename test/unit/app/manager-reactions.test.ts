import { describe, expect, it } from 'vitest';
import type { Command, StatusUpdate } from '#domain';
import type { Translate } from '#i18n';
import { minutes, ms } from '#kernel';
import { listStatusOutcomes, runScript, type Session } from '#session';
import { findOutdatedMessages } from '../../../src/app/game/pager/outdated-messages.ts';
import { listPagerMessages } from '../../../src/app/game/pager/pager-messages.ts';
import { getAutomaticSpeed } from '../../../src/session/pace/automatic-pace.ts';
import { startVariant } from '../../support/level-variants.ts';
import { startPacedRun } from '../../support/paced-run.ts';

const SHIFT = '75-one-technician';
const keyOnly: Translate = (key) => key;
const REPAIR_ROUTER: Command = {
  type: 'callTechnician',
  fault: 'gateway',
  target: { kind: 'network', network: 'Public' },
};

const goTo = (session: Session, minute: number) => session.advanceTo(ms(minutes(minute)));
const answer = (session: Session, to: string, status: StatusUpdate['status']) =>
  expect(session.submit({ type: 'postStatusUpdate', to, status }).ok).toBe(true);
const listOutcomes = (session: Session) =>
  listStatusOutcomes(session.frame().world).map(({ outcome }) => outcome);
const listManagerMessages = (session: Session, hasManager = true) =>
  listPagerMessages(session.frame().world, keyOnly, { hasManager }).filter(
    ({ sender }) => sender === 'manager',
  );

/** Service returns at minute 9, and the estimate is given at minute 5. */
function estimate(status: StatusUpdate['status']): Session {
  const session = startVariant(SHIFT, 'router-down');
  goTo(session, 4);
  session.submit(REPAIR_ROUTER);
  goTo(session, 5);
  answer(session, 'manager', status);
  return session;
}

/** Plays the reference solution, and answers one question at the given minute. */
function answerDuringSolution(minute: number, to: string, status: StatusUpdate['status']): Session {
  const session = startVariant(SHIFT, 'router-restarts');
  runScript(session, session.level.reference, minutes(minute));
  answer(session, to, status);
  return session;
}

describe('an estimate', () => {
  it.each([
    ['within2', ['estimateMissed']],
    ['within5', ['estimateKept']],
    ['within10', ['estimateKept']],
    ['within30', ['estimatePadded']],
    ['noEstimate', []],
  ] as const)('of %s for a four-minute repair leads to %j', (status, outcomes) => {
    const session = estimate(status);
    expect(listOutcomes(session)).toEqual([]);
    goTo(session, 10);
    expect(listOutcomes(session)).toEqual(outcomes);
  });

  it('that is missed makes the manager ask again, until service returns', () => {
    const session = estimate('within2');
    goTo(session, 7.5);
    expect(listManagerMessages(session).at(-1)).toMatchObject({
      at: minutes(7),
      body: 'incident:update.outcome.estimateMissed',
      request: { question: 'estimate' },
      needsDecision: false,
    });
    answer(session, 'manager', 'within2');
    goTo(session, 9.2);
    const reactions = listManagerMessages(session).slice(1);
    const outdated = findOutdatedMessages(reactions, session.frame().world);
    expect(reactions.map((one) => [one.tone, outdated.has(one)])).toEqual([
      ['warning', true],
      ['good', false],
    ]);
    expect(listManagerMessages(session, false)).toEqual([]);
  });
});

it.each([
  [6, 'protected', 'wasNotProtected'],
  [6, 'exposed', 'warningJustified'],
  [9.5, 'protected', 'wasProtected'],
  [9.5, 'exposed', 'warningNeedless'],
] as const)(
  'at minute %d, "%s" is judged as %s, but only after the next outage',
  (minute, status, outcome) => {
    const session = answerDuringSolution(minute, 'protection', status);
    goTo(session, 10.2);
    expect(listOutcomes(session)).toEqual([]);
    goTo(session, 14);
    expect(listOutcomes(session)).toEqual([outcome]);
  },
);

it.each([
  ['sameFault', 'faultMistaken'],
  ['newFault', 'faultIdentified'],
] as const)('"%s" for two different faults is judged as %s when the shift ends', (status, outcome) => {
  const session = answerDuringSolution(13.5, 'recurrence', status);
  expect(listManagerMessages(session).map(({ request }) => request?.question)).toEqual([
    'protection',
    'recurrence',
  ]);
  expect(listOutcomes(session)).toEqual([]);
  goTo(session, 15);
  expect(listOutcomes(session)).toEqual([outcome]);
});

it('no answer changes the result', () => {
  const [honest, careless] = [estimate('within5'), estimate('within2')].map((session) => {
    goTo(session, 15);
    session.submit({ type: 'closeIncident' });
    const { medal, lostUserMs } = session.report();
    return { medal, lostUserMs };
  });
  expect(careless).toEqual(honest);
  expect(honest?.medal).toBe('silver');
});

it("the technician's visit plays in real time, and a skip ends at the manager's question", () => {
  const session = startVariant(SHIFT, 'router-down');
  goTo(session, 2.5);
  session.submit(REPAIR_ROUTER);
  const run = startPacedRun(session);
  run.skip();
  expect(listManagerMessages(session)).toMatchObject([{ at: run.world().now, isQuestion: true }]);
  goTo(session, 8);
  session.submit({ type: 'callTechnician', fault: 'dnsServer', target: { kind: 'cluster' } });
  expect(getAutomaticSpeed(run.world())).toBe(1);
});
