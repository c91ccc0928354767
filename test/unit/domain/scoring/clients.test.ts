import { describe, expect, test } from 'vitest';
import type { Command } from '#domain';
import {
  countAllAffectedUsers,
  countWeightedAffectedEvsUsers,
  getClientUserCounts,
  isInboundMailDelayed,
  listScoredEvss,
  lostUserMs,
  splitUsersByClient,
} from '#domain/selectors';
import { hours, minutes, ms } from '#kernel';
import { createSession, runScript, type Session } from '#session';
import { getBuiltInLevel } from '../../../levels/support.ts';

const attendant = 'EVS1 System Attendant';
const instance = (name: string) => `${name} - (EVS1)`;

/**
 * Starts level 19 with all four client types working: 120 Outlook, 90 cached mode, 60 OWA and 30 POP3 users.
 */
function startSession(): Session {
  const level = getBuiltInLevel('19-four-ways-in');
  const session = createSession({ level, seed: 3 });
  runScript(session, level.reference, minutes(5));
  return session;
}

function getImpact(session: Session) {
  const { world } = session.frame();
  const [evs] = listScoredEvss(world);
  if (evs === undefined) throw new Error('No virtual server is in service.');
  return {
    without: Object.fromEntries(
      getClientUserCounts(world, evs.id).map(({ client, without }) => [client, without]),
    ),
    counted: countWeightedAffectedEvsUsers(world, evs.id),
    people: countAllAffectedUsers(world),
    waits: isInboundMailDelayed(world, evs.id),
  };
}

/** Submits a command, waits one minute and returns the user impact. */
function step(session: Session, command: Command) {
  expect(session.submit(command)).toMatchObject({ ok: true });
  session.advanceTo(ms(session.frame().world.now + minutes(1)));
  return getImpact(session);
}

const noneAffected = { outlook: 0, outlookCached: 0, owa: 0, pop3: 0 };

describe('user impact by client type', () => {
  test('no users are affected when every protocol instance is online', () => {
    expect(getImpact(startSession())).toEqual({ without: noneAffected, counted: 0, people: 0, waits: false });
  });

  test('an offline protocol affects only the clients that use it (E-16 to E-19, E-44)', () => {
    const session = startSession();
    const http = instance('Exchange HTTP Virtual Server Instance');
    expect(step(session, { type: 'offlineResource', resource: http })).toEqual({
      without: { ...noneAffected, owa: 60 },
      counted: 60,
      people: 60,
      waits: false,
    });
    expect(step(session, { type: 'offlineResource', resource: 'POP3 (EVS1)' })).toMatchObject({
      without: { ...noneAffected, owa: 60, pop3: 30 },
      counted: 90,
    });
  });

  test('an SMTP outage only delays inbound mail and counts as 10% of users', () => {
    const session = startSession();
    const smtp = instance('SMTP Virtual Server Instance');
    const eventCount = session.frame().world.events.length;
    const newEventTypes = () =>
      session
        .frame()
        .world.events.slice(eventCount)
        .map(({ type }) => type);
    expect(step(session, { type: 'offlineResource', resource: smtp })).toEqual({
      without: noneAffected,
      counted: 30,
      people: 0,
      waits: true,
    });
    expect(newEventTypes().filter((type) => /^(mail|users)/.test(type))).toEqual(['mail.waits']);
    expect(step(session, { type: 'onlineResource', resource: smtp })).toMatchObject({ counted: 0 });
    expect(newEventTypes().filter((type) => /^(mail|users)/.test(type))).toEqual([
      'mail.waits',
      'mail.flows',
    ]);
  });

  test('a server outage affects all users, with cached mode users weighted at 25% (F-52)', () => {
    const session = startSession();
    const from = session.frame().world.now;
    const lost = lostUserMs(session.frame().world);
    expect(step(session, { type: 'offlineResource', resource: attendant })).toEqual({
      without: { outlook: 120, outlookCached: 90, owa: 60, pop3: 30 },
      // 120 + 90 / 4 + 60 + 30, rounded to whole users.
      counted: 233,
      people: 300,
      waits: true,
    });
    const { world } = session.frame();
    const outage = Object.values(world.ledger.open)[0];
    expect(outage?.users).toBe(300);
    session.advanceTo(ms(world.now + hours(1)));
    expect(lostUserMs(session.frame().world) - lostUserMs(world)).toBe(233 * hours(1));
    expect(lost).toBeLessThan(lostUserMs(world));
    expect(world.now - from).toBe(minutes(1));
  });

  test('the causes in the report add up to the total downtime', () => {
    const session = startSession();
    step(session, { type: 'offlineResource', resource: instance('SMTP Virtual Server Instance') });
    step(session, { type: 'offlineResource', resource: attendant });
    step(session, { type: 'onlineGroup', group: 'EVS1' });
    const { causes, lostUserMs: lost } = session.report();
    expect(causes.reduce((sum, { userMs }) => sum + userMs, 0)).toBe(lost);
  });
});

test('splits users into whole numbers and assigns the remainder to the largest share', () => {
  expect(splitUsersByClient({ outlook: 1, owa: 2 }, 100)).toEqual([
    ['outlook', 33],
    ['owa', 67],
  ]);
  expect(splitUsersByClient({ pop3: 1 }, 7)).toEqual([['pop3', 7]]);
  expect(splitUsersByClient({ outlook: 1, outlookCached: 1 }, 0)).toEqual([
    ['outlook', 0],
    ['outlookCached', 0],
  ]);
});
