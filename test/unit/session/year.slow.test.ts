import { beforeAll, describe, expect, it } from 'vitest';
import { translateEnglish } from '#courseware/translate';
import {
  type Command,
  findMaintenanceWindow,
  findOpenChange,
  getYear,
  getYearScores,
  listRepairTickets,
  listYearIncidents,
  listYearLapses,
  needsDiagnosis,
  QUARTER_MS,
  type World,
  YEAR_MS,
} from '#domain';
import { findEvsByName, listRaidDisks, rows } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { DAY_MS, hours, minutes, ms } from '#kernel';
import {
  buildYear,
  createPacer,
  createSession,
  evaluateDesign,
  forkAtReview,
  getBill,
  getChallengeRules,
  listReferenceDesigns,
  listYearStory,
  openSave,
  playYear,
  type Session,
  scriptedOperator,
} from '#session';
import { createPacerHost } from '../../../src/app/game/pacer-host.ts';
import { listPagerMessages } from '../../../src/app/game/pager/pager-messages.ts';
import { getRunDisclosure } from '../../../src/app/game/run-disclosure.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { getYearLevel, LAW_FIRM, quietRules, startYear } from '../../support/years.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

const challenge = getBuiltInLevel(LAW_FIRM);
const worldOf = (session: Session): World => session.frame().world;
const wait = (session: Session, delayMs: number) => session.advanceTo(ms(worldOf(session).now + delayMs));
const listTitles = (session: Session) =>
  listPagerMessages(worldOf(session), translateEnglish).map(({ title }) => title);

function act(session: Session, command: Command): void {
  expect(session.submit(command, command.type === 'injectFault' ? 'instructor' : undefined)).toMatchObject({
    ok: true,
  });
}

function advanceUntil(session: Session, isReached: (world: World) => boolean): Session {
  while (!isReached(worldOf(session)))
    session.advanceTo(session.nextEventAt() ?? expect.fail('The year is over.'));
  return session;
}

const takeOffline = { type: 'offlineGroup', group: 'EVS1' } as const;

describe('building a year', () => {
  it('adds RAID sets, a log drive and a nightly backup', () => {
    const world = worldOf(startYear(1));
    expect(listRaidDisks(world)).toHaveLength(rows(world, 'disk').length);
    expect(findEvsByName(world, 'EVS1')).toMatchObject({
      storageGroups: [{ logPath: expect.stringMatching(/^L:/) }],
      backupSchedules: [{ name: 'Nightly' }],
    });
  });

  it('builds the RAID level and hot spare of the design sheet, which cost money and save downtime', () => {
    const { design } = listReferenceDesigns(challenge)[0] ?? expect.fail();
    const protectedDesign = { ...design, sheet: { ...design.sheet, raid: '6', hasHotSpare: true } } as const;
    const [before, after] = [design, protectedDesign].map((one) => evaluateDesign(challenge, one).scores);
    expect((after?.cost ?? 0) - (before?.cost ?? 0)).toBe(1_800);
    expect((before?.downtimeMinutes ?? 0) - (after?.downtimeMinutes ?? 0)).toBeCloseTo(13.9, 0);
    const world = worldOf(createSession({ level: getYearLevel(challenge, protectedDesign), seed: 1 }));
    expect(listRaidDisks(world).map(({ raid }) => raid.level)).toEqual(['1', '6', '1']);
    expect(
      rows(world, 'device').flatMap(({ bays = [] }) => bays.filter(({ isSpare }) => isSpare)),
    ).toHaveLength(1);
  });

  it('rejects storage options for which the array has no bays', () => {
    const large = getBuiltInLevel('60-design-for-maintenance');
    const { design } = listReferenceDesigns(large)[0] ?? expect.fail();
    expect(buildYear(large, { ...design, sheet: { ...design.sheet, raid: '1+0' } })).toMatchObject({
      error: [{ reason: 'design.tooManyDrives' }],
    });
  });

  it('names the problem of a design that cannot be operated', () => {
    const { design } = listReferenceDesigns(challenge)[0] ?? expect.fail();
    expect(
      buildYear(challenge, { ...design, cables: design.cables.filter(({ kind }) => kind !== 'fc') }),
    ).toMatchObject({
      error: [{ reason: 'design.noStoragePath' }],
    });
  });

  it('gives every design the same events at the same times', () => {
    const [first, ...others] = listReferenceDesigns(challenge).map(({ design }) =>
      worldOf(createSession({ level: getYearLevel(challenge, design), seed: 5 }))
        .queue.filter(({ to }) => to === 'year')
        .map(({ at, event }) => ({ at, event })),
    );
    const count = first?.filter(({ event }) => ['EVENT', 'THREAT', 'CHANGE_DUE'].includes(event.type)).length;
    expect(count).toBe(4);
    expect(others).toEqual([first, first]);
  });
});

it('fails the same part however the design was put together', () => {
  const { design } = listReferenceDesigns(challenge)[0] ?? expect.fail();
  const [first, second] = [design, { ...design, devices: design.devices.toReversed() }].map((one) => {
    const events = [{ kind: 'hardware' }, { kind: 'device', model: 'uplink-switch-16' }] as const;
    const yearPlan = { ...(challenge.yearPlan ?? expect.fail()), quarters: [{ changes: [], events }] };
    const session = createSession({ level: getYearLevel({ ...challenge, yearPlan }, one), seed: 3 });
    return listYearIncidents(worldOf(advanceUntil(session, (world) => getYear(world).incidents.length > 1)));
  });
  expect(second).toEqual(first);
});

describe('money', () => {
  it('buys spares and devices only at a review, and refunds what is unused', () => {
    const session = startYear(1, { savings: 0, quarterlyBudget: 1_500 });
    act(session, { type: 'buyItem', item: 'uplink-switch-16' });
    expect(session.query({ type: 'buyItem', item: 'spare-hba' })).toMatchObject({ reason: 'year.noMoney' });
    act(session, { type: 'buyItem', item: 'spare-supply' });
    act(session, { type: 'returnItem', item: 'spare-supply' });
    act(session, { type: 'placeDevice', model: 'uplink-switch-16', name: 'LAN-SW3', rack: 'A', unit: 7 });
    expect(session.query({ type: 'returnItem', item: 'uplink-switch-16' })).toMatchObject({
      reason: 'year.notReturnable',
    });
    expect(getYear(worldOf(session)).money).toBe(300);
    act(session, { type: 'startQuarter' });
    expect(session.query({ type: 'buyItem', item: 'spare-cable' })).toMatchObject({
      reason: 'year.notInReview',
    });
  });

  it('charges the year for a design that is over budget', () => {
    const { design } = listReferenceDesigns(challenge)[0] ?? expect.fail();
    const { total } = getBill(challenge, design);
    const rules = { ...getChallengeRules(challenge), budget: total - 5_000 };
    const level = getYearLevel({ ...challenge, setup: { ...challenge.setup, challenge: rules } }, design);
    expect(level.setup.year?.savings).toBe(-5_000);
  });

  it('never refuses a repair, but overspending rules out gold', () => {
    const session = startYear(1, { ...quietRules, savings: 0, quarterlyBudget: 0 });
    act(session, { type: 'orderPart', kind: 'supply' });
    expect(getYear(worldOf(session)).money).toBe(-500);
    expect(playYear(session, scriptedOperator).report()).toMatchObject({
      outcome: 'won',
      medal: 'silver',
      year: { metTarget: true },
    });
  });
});

it('counts a quarter of the downtime in a maintenance window', () => {
  const [outside = 0, inside = 0] = [DAY_MS, findMaintenanceWindow(0).from].map((at) => {
    const session = startYear(1, quietRules);
    session.advanceTo(ms(at));
    act(session, takeOffline);
    wait(session, minutes(40));
    return getYearScores(worldOf(session)).downtimeMinutes;
  });
  expect([outside, inside]).toEqual([40, 10]);
});

it('restarts all nodes together if the updates are overdue, and blames the change', () => {
  const session = startYear(1, { ...quietRules, changes: ['windowsUpdates'] });
  session.advanceTo(ms((findOpenChange(worldOf(session))?.dueAt ?? 0) + hours(1)));
  const item = listYearStory(worldOf(session)).find(({ kind }) => kind === 'change');
  expect(item).toMatchObject({ change: { state: 'missed' } });
  expect(item?.minutes).toBeCloseTo(getYearScores(worldOf(session)).downtimeMinutes, 1);
  expect(item?.minutes).toBeGreaterThan(1);
});

it('fails a drive whose warning is ignored (HW-19)', () => {
  const session = advanceUntil(startYear(2, quietRules), (world) =>
    listYearIncidents(world).some(({ faultKind }) => faultKind === 'predictive'),
  );
  const { hit } = listYearIncidents(worldOf(session)).at(-1) ?? expect.fail();
  wait(session, 11 * DAY_MS);
  expect(listYearIncidents(worldOf(session))).toContainEqual(
    expect.objectContaining({ faultKind: 'part', hit, isOpen: true }),
  );
  expect(listYearIncidents(worldOf(session)).filter((one) => one.hit === hit && one.isOpen)).toHaveLength(1);
});

describe('a lapse', () => {
  const listLapses = (session: Session) => listYearLapses(worldOf(session)).map(({ kind }) => kind);

  it('follows 30 days after a hardware fault that the daily inspection has reported', () => {
    const session = startYear(1, quietRules);
    advanceUntil(session, (world) => listYearIncidents(world).some(({ faultKind }) => faultKind === 'part'));
    wait(session, DAY_MS);
    expect(listTitles(session)).toContain('Tom: ARRAY1 needs a repair');
    session.advanceTo(ms(listRepairTickets(worldOf(session))[0]?.dueAt ?? 0));
    expect(listLapses(session)).toEqual([]);
    wait(session, 1);
    expect(listLapses(session)).toEqual(['lateRepair']);
  });

  it('includes an unsafe action, and a new weakness until it is fixed', () => {
    const session = startYear(1, quietRules);
    act(session, { type: 'holdPowerButton', device: 'NODE2' });
    wait(session, minutes(5));
    expect(new Set(listLapses(session))).toEqual(new Set(['unsafeAct', 'weakness']));
    act(session, { type: 'pressPowerButton', device: 'NODE2' });
    wait(session, minutes(15));
    expect(listLapses(session)).toEqual(['unsafeAct']);
  });

  it.each([
    [true, [], []],
    [false, ['missedChange'], ['passwordChanged']],
  ])('depends on whether the password was changed in time (%s)', (isChanged, lapses, faults) => {
    const session = startYear(1, { ...quietRules, changes: ['newPassword'] });
    const { dueAt, target: oldPassword } = findOpenChange(worldOf(session)) ?? expect.fail();
    expect(oldPassword).not.toBe('');
    if (isChanged) act(session, { type: 'changeServicePassword', oldPassword, password: 'Another-1' });
    session.advanceTo(ms(dueAt + 1));
    expect(listLapses(session).filter((kind) => kind !== 'lateRepair')).toEqual(lapses);
    expect(
      listYearIncidents(worldOf(session)).flatMap((one) => (one.source === 'change' ? one.faultKind : [])),
    ).toEqual(faults);
  });
});

it('asks for one diagnosis for each incident that affected users', () => {
  const session = startYear(1, { ...quietRules, faults: ['hang'] });
  advanceUntil(session, (world) => listYearIncidents(world).some(needsDiagnosis));
  const { id: incident, hit: component } =
    listYearIncidents(worldOf(session)).find(needsDiagnosis) ?? expect.fail();
  const report = { type: 'diagnoseIncident', incident, component, cause: 'windowsHang' } as const;
  act(session, report);
  expect(session.query(report)).toMatchObject({ reason: 'year.noDiagnosisDue' });
});

it('stops a Cluster service that keeps failing to start', () => {
  const session = startYear(1, quietRules);
  act(session, { type: 'injectFault', fault: 'firewall', target: { kind: 'cluster' } });
  act(session, { type: 'restartComputer', node: 'NODE2' });
  wait(session, hours(3));
  expect(listTitles(session)).toContain('Cluster service stopped on NODE2');
  const before = worldOf(session).events.length;
  wait(session, hours(3));
  expect(worldOf(session).events).toHaveLength(before);
});

it('ends without a medal when an outage has lasted a week', () => {
  const session = startYear(1, { ...quietRules, targetMinutes: 1_000_000 });
  act(session, takeOffline);
  session.advanceTo(ms(YEAR_MS));
  expect(session.report()).toMatchObject({ outcome: 'lost', medal: 'none', endedAtMs: 7 * DAY_MS });
});

describe('the clock and the pager', () => {
  function pace(session: Session) {
    let pending: (() => void) | null = null;
    const pacer = createPacer(session, {
      ...createPacerHost(session.level, getRunDisclosure(session.level, 'year', true), () => false),
      schedule(callback) {
        pending = callback;
        return () => {};
      },
    });
    const skip = (skipMs: number) => {
      pacer.setPace('nextEvent', skipMs);
      while (pacer.pace() === 'nextEvent') pending?.();
    };
    return { pacer, skip };
  }

  it.each([
    [false, 1],
    [true, 'paused'],
  ])('in relaxed mode (%s), an outage leaves the speed at %s', (isRelaxed, speed) => {
    const session = startYear(1, quietRules);
    const { pacer } = pace(session);
    if (isRelaxed) act(session, { type: 'relaxYear' });
    act(session, takeOffline);
    wait(session, minutes(1));
    expect(pacer.pace()).toBe(speed);
    session.takeBack(session.log().length);
    expect(session.takenBack()).toBe(Number(isRelaxed));
  });

  it('cannot undo the switch to relaxed mode', () => {
    const session = startYear(1, quietRules);
    act(session, { type: 'relaxYear' });
    session.takeBack(session.log().length);
    expect(getYear(worldOf(session)).isRelaxed).toBe(true);
  });

  it('skips past the nightly backups to the next alert', () => {
    const session = startYear(1, quietRules);
    pace(session).skip(QUARTER_MS);
    expect(listYearIncidents(worldOf(session)).map(({ at }) => at)).toEqual([worldOf(session).now]);
  });

  it('reports a failing backup once, and then the log drive that it fills', () => {
    const session = startYear(1, quietRules);
    act(session, { type: 'injectFault', fault: 'tapeDrive', target: { kind: 'evs', evs: 'EVS1' } });
    const { skip } = pace(session);
    const stops = [0, 1].map(() => {
      skip(QUARTER_MS);
      return worldOf(session).events.findLast(
        ({ type }) => type === 'job.failed' || type === 'volume.nearlyFull',
      )?.type;
    });
    expect(stops).toEqual(['job.failed', 'volume.nearlyFull']);
    wait(session, 3 * DAY_MS);
    expect(listYearStory(worldOf(session)).map(({ kind }) => kind)).toContain('fullLogDrive');
  });

  it('has users call a minute after an outage begins', () => {
    const session = startYear(1, quietRules);
    act(session, takeOffline);
    wait(session, 50_000);
    expect(listTitles(session)).not.toContain('Reception: Email is down');
    wait(session, 20_000);
    expect(listTitles(session)).toContain('Reception: Email is down');
  });
});

it('is the same year after a save and a reload, and can be retried from a review', () => {
  const session = playYear(startYear(3), scriptedOperator, QUARTER_MS + 30 * DAY_MS);
  const opened = openSave(JSON.stringify(session.save()), () => null);
  const reloaded = opened.ok ? opened.value : expect.fail(JSON.stringify(opened.error));
  for (const one of [session, reloaded]) one.advanceTo(ms(2 * QUARTER_MS));
  expect(reloaded.hash()).toBe(session.hash());
  expect(getYear(worldOf(forkAtReview(session, 2)))).toMatchObject({
    quarter: 2,
    isInReview: true,
    purchases: [],
    marks: ['retried'],
  });
});
