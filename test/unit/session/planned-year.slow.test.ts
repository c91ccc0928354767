import { beforeAll, describe, expect, it } from 'vitest';
import {
  type ChangeKind,
  type Command,
  FINALE,
  findDelegableNode,
  findMaintenanceWindow,
  findOpenChange,
  getYear,
  getYearScores,
  listYearIncidents,
  listYearLapses,
  QUARTER_MS,
  type YearRules,
} from '#domain';
import { findResourceByName, isTechnicianBusy, listDeliveries } from '#domain/selectors';
import { initI18n, loadTranslations, translate } from '#i18n';
import { DAY_MS, hours, minutes, ms } from '#kernel';
import { carelessOperators, listOpenRisks, playYear, type Session, scriptedOperator } from '#session';
import { listPagerMessages } from '../../../src/app/game/pager/pager-messages.ts';
import { listRemarks } from '../../../src/app/year/customer-reaction.ts';
import { listStoryLines } from '../../../src/app/year/story-text.ts';
import { listWarnings } from '../../../src/app/year/warnings.ts';
import { getYearVerdict } from '../../../src/app/year/year-text.ts';
import { yearSchema } from '../../../src/levels/challenge/year-schema.ts';
import { startPacedRun } from '../../support/paced-run.ts';
import { startYear } from '../../support/years.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

type QuarterPlan = NonNullable<YearRules['quarters']>[number];
const empty: QuarterPlan = { changes: [], events: [] };

const worldOf = (session: Session) => session.frame().world;
const wait = (session: Session, delayMs: number) => session.advanceTo(ms(worldOf(session).now + delayMs));
const getDowntime = (session: Session) => getYearScores(worldOf(session)).downtimeMinutes;
const getNotes = (session: Session) =>
  listStoryLines(worldOf(session))
    .flatMap(({ notes }) => notes)
    .join(' ');

/** Starts a year in which only the first quarter and the finale have events. */
const start = (first: Partial<QuarterPlan> = {}) =>
  startYear(1, { quarters: [{ ...empty, ...first }, empty, empty, empty] });

function act(session: Session, command: Command, waitMs = 0): void {
  expect(session.submit(command, command.type === 'injectFault' ? 'instructor' : undefined)).toMatchObject({
    ok: true,
  });
  wait(session, waitMs);
}

function startInWindow(change: ChangeKind): Session {
  const session = start({ changes: [change] });
  wait(session, findMaintenanceWindow(0).from);
  return session;
}

const takeOffline = { type: 'offlineGroup', group: 'EVS1' } as const;
const bringOnline = { type: 'onlineGroup', group: 'EVS1' } as const;

it.each(['supply', 'networkCard'] as const)(
  'announces a second %s failure, which a spare makes harmless',
  (kind) => {
    const plan = { events: [{ kind, followUp: { kind, afterHours: 48 } }] };
    expect(listWarnings(worldOf(start(plan)))).toEqual([expect.stringContaining('within 48 hours')]);
    const careful = playYear(start(plan), scriptedOperator, QUARTER_MS);
    const careless = playYear(start(plan), carelessOperators['no-spares'], QUARTER_MS);
    expect(getDowntime(careful)).toBeLessThan(5);
    // A failed adapter of the active node costs a failover, however soon the other was replaced (F6).
    expect(getNotes(careful).includes('in time')).toBe(kind === 'supply');
    expect(getDowntime(careless)).toBeGreaterThan(30);
    expect(getNotes(careless)).toContain('no redundancy was left');
  },
);

it('ships parts without occupying the technician, who fetches one only during an outage that a fault caused', () => {
  const session = start();
  const order = { type: 'orderPart', kind: 'supply' } as const;
  act(session, order);
  act(session, takeOffline, minutes(5));
  act(session, order);
  expect(isTechnicianBusy(worldOf(session))).toBe(false);
  act(session, bringOnline, minutes(5));
  act(
    session,
    { type: 'injectFault', fault: 'switch', target: { kind: 'device', device: 'ARRAY1' } },
    minutes(10),
  );
  act(session, order);
  expect(listDeliveries(worldOf(session)).map(({ startedAt, endsAt }) => endsAt - startedAt)).toEqual([
    minutes(20),
    hours(72),
    hours(72),
  ]);
});

describe('the firmware update', () => {
  it('starts over if Exchange returns early, and one skip reaches its end', () => {
    const session = startInWindow('firmware');
    act(session, takeOffline, minutes(20));
    act(session, bringOnline, minutes(40));
    expect(findOpenChange(worldOf(session))).toBeDefined();
    act(session, takeOffline, minutes(2));
    const run = startPacedRun(session);
    expect(run.pacer.planSkip().costs).toEqual([]);
    run.skip();
    expect(listPagerMessages(worldOf(session), translate).filter(({ isOutage }) => isOutage)).toEqual([]);
    expect(listStoryLines(worldOf(session))[0]?.title).toBe('Maintenance: Drive firmware update');
    expect(worldOf(session).events.findLast(({ type }) => type === 'year.changeDone')?.at).toBe(
      worldOf(session).now,
    );
  });

  it('takes the array down during working hours if it is overdue', () => {
    const session = start({ changes: ['firmware'] });
    wait(session, (findOpenChange(worldOf(session))?.dueAt ?? 0) + hours(1));
    expect(listYearLapses(worldOf(session))).toMatchObject([{ kind: 'missedChange' }]);
    expect(getDowntime(session)).toBeGreaterThanOrEqual(40);
  });
});

it("lets a colleague install the second node's service pack once that node is passive", () => {
  const session = startInWindow('servicePack');
  expect(session.query({ type: 'delegateChange' })).toMatchObject({ reason: 'year.notDelegable' });
  act(session, { type: 'installExchangeServicePack', node: 'NODE2', pack: 2 }, hours(1));
  expect(findDelegableNode(worldOf(session))).toBeUndefined();
  act(session, takeOffline, minutes(2));
  act(session, { type: 'moveGroup', group: 'EVS1', to: 'NODE2' }, minutes(1));
  act(session, { type: 'upgradeVirtualServer', resource: 'EVS1 System Attendant' }, minutes(2));
  act(session, bringOnline, minutes(5));
  const downtime = getDowntime(session);
  act(session, { type: 'delegateChange' }, hours(1));
  expect(getYear(worldOf(session)).changes).toMatchObject([{ state: 'done' }]);
  expect([getDowntime(session), listYearLapses(worldOf(session))]).toEqual([downtime, []]);
});

it.each([
  [2, false],
  [6, true],
])('counts %i days without a backup as a lapse: %s', (days, isLapse) => {
  const session = start();
  const tapeDrive = { fault: 'tapeDrive', target: { kind: 'evs', evs: 'EVS1' } } as const;
  act(session, { type: 'injectFault', ...tapeDrive }, days * DAY_MS);
  act(session, { type: 'callTechnician', ...tapeDrive }, QUARTER_MS - days * DAY_MS);
  const world = worldOf(session);
  expect(listYearLapses(world).map(({ kind }) => kind)).toEqual(isLapse ? ['backupGap'] : []);
  expect(listRemarks(world, []).at(-1)?.text.includes('no complete backup')).toBe(isLapse);
});

it('does not count a backup of one store for the others', () => {
  const session = start();
  const backUp = { type: 'backUpStores', node: 'NODE1', server: 'EVS1', backupType: 'normal' } as const;
  const tapeDrive = { fault: 'tapeDrive', target: { kind: 'evs', evs: 'EVS1' } } as const;
  act(session, { type: 'injectFault', ...tapeDrive }, 3 * DAY_MS);
  act(session, { type: 'callTechnician', ...tapeDrive }, hours(2));
  act(session, { ...backUp, stores: ['Public Folder Store (EVS1)'] }, hours(2));
  act(session, { type: 'injectFault', ...tapeDrive }, 2 * DAY_MS);
  expect(listYearLapses(worldOf(session))).toMatchObject([{ kind: 'backupGap' }]);
});

it("exposes the trainee's DNS record in the finale, and traces the outage back to it", () => {
  const session = start();
  const record = { node: 'NODE1', name: 'EVS1' };
  act(session, { type: 'deleteDnsRecord', ...record });
  act(
    session,
    {
      type: 'addDnsRecord',
      ...record,
      address: String(findResourceByName(worldOf(session), 'EVS1 IP Address')?.parameters.address),
    },
    FINALE.from,
  );
  expect([getDowntime(session), listWarnings(worldOf(session)).length]).toEqual([0, 1]);
  while (listYearIncidents(worldOf(session)).length === 0)
    session.advanceTo(session.nextEventAt() ?? expect.fail());
  wait(session, minutes(10));
  expect(getDowntime(session)).toBe(30);
  expect(getNotes(session)).toContain('your action of Jan 1: Add a DNS record');
});

it('names the fault that an outage of the trainee repaired, and lists an empty bay as a risk', () => {
  const session = startYear(1, {
    quarters: [{ ...empty, events: [{ kind: 'supply' }] }, empty, empty, empty],
  });
  while (listYearIncidents(worldOf(session)).length === 0)
    session.advanceTo(session.nextEventAt() ?? expect.fail());
  const part = listYearIncidents(worldOf(session))[0]?.hit ?? '';
  act(session, { type: 'removePart', part });
  expect(listOpenRisks(session, worldOf(session))).toContainEqual({ kind: 'part', name: 'ARRAY1' });

  const stale = start({ events: [{ kind: 'software', fault: 'staleRecord' }] });
  playYear(stale, scriptedOperator, QUARTER_MS);
  expect(listStoryLines(worldOf(stale)).find(({ kind }) => kind === 'ownWork')?.title).toMatch(
    /^Repair work/,
  );
});

it('names the switch without a UPS when a power failure interrupts users', () => {
  const session = start({ events: [{ kind: 'power' }] });
  act(session, { type: 'moveGroup', group: 'EVS1', to: 'NODE2' }, QUARTER_MS - DAY_MS);
  expect(getNotes(session)).toMatch(/This equipment went off: [^.]*LAN-SW2/);
  expect(getNotes(session)).not.toContain('LAN-SW1');
});

it('can be ended early only after the downtime has ruled out a medal', () => {
  const session = start();
  act(session, takeOffline, minutes(3 * getYear(worldOf(session)).rules.targetMinutes - 1));
  expect(session.query({ type: 'endYear' })).toMatchObject({ reason: 'year.notLost' });
  wait(session, minutes(2));
  act(session, { type: 'endYear' });
  expect(session.report()).toMatchObject({ outcome: 'lost', medal: 'none' });
  expect(getYearVerdict(worldOf(session))).toBe('endedEarly');
});

it('keeps the note of a retry in relaxed mode', () => {
  const session = start();
  act(session, { type: 'relaxYear' });
  act(session, { type: 'markYear', mark: 'retried' });
  session.takeBack(session.log().length);
  expect(getYear(worldOf(session)).marks).toEqual(['retried']);
});

it.each([
  [{ kind: 'device' }, 'Specify "model"'],
  [{ kind: 'activeNode' }, 'Specify the repair time'],
])('rejects the event %j', (event, message) => {
  const quarters = [{ changes: [], events: [event] }, empty, empty, empty];
  const { error } = yearSchema.safeParse({ targetMinutes: 50, quarterlyBudget: 0, quarters });
  expect(error?.issues[0]?.message).toContain(message);
});
