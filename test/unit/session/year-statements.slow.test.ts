import { beforeAll, describe, expect, it } from 'vitest';
import { type Command, findMaintenanceWindow, listYearIncidents, QUARTER_MS, type World } from '#domain';
import { initI18n, loadTranslations, translate } from '#i18n';
import { DAY_MS, hours, minutes, ms } from '#kernel';
import {
  carelessOperators,
  explainRisks,
  listOpenRisks,
  playYear,
  type Session,
  scriptedOperator,
} from '#session';
import { findOutdatedMessages } from '../../../src/app/game/pager/outdated-messages.ts';
import { listPagerMessages } from '../../../src/app/game/pager/pager-messages.ts';
import { toRiskLines } from '../../../src/app/play/room/risks/risk-text.ts';
import { listRemarks } from '../../../src/app/year/customer-reaction.ts';
import { listStoryLines } from '../../../src/app/year/story-text.ts';
import { quietRules, startYear } from '../../support/years.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

const worldOf = (session: Session) => session.frame().world;
const wait = (session: Session, delayMs: number) => session.advanceTo(ms(worldOf(session).now + delayMs));

function act(session: Session, command: Command, waitMs = minutes(1)): void {
  expect(session.submit(command)).toMatchObject({ ok: true });
  wait(session, waitMs);
}

/** Lists the titles of the warnings and alarms that the pager shows as current. */
function listCurrentAlerts(world: World): readonly string[] {
  const messages = listPagerMessages(world, translate);
  const outdated = findOutdatedMessages(messages, world);
  return messages
    .filter((one) => !outdated.has(one) && (one.tone === 'alarm' || one.tone === 'warning'))
    .map(({ title }) => title);
}

/** Compares each claim that a failure did no harm with the raw ledger, and returns the number of claims. */
function checkClaims(world: World): number {
  const outages = [
    ...world.ledger.entries,
    ...Object.values(world.ledger.open).map((one) => ({ ...one, to: world.now })),
  ];
  const incidents = listYearIncidents(world);
  const listOutages = (id: string | undefined) => {
    const { at, repairedAt } = incidents.find((one) => one.id === id) ?? expect.fail(`no incident ${id}`);
    return outages.filter(
      ({ cause, from, to }) =>
        (cause.kind === 'fault' && cause.fault === id) || (to > at && from < (repairedAt ?? world.now)),
    );
  };
  const lines = listStoryLines(world).filter(({ kind }) => kind === 'incident');
  const claims = lines.flatMap((line) => {
    const text = [...line.notes, listRemarks(world, [line])[0]?.text].join(' ');
    if (/only briefly|short interruption/.test(text))
      expect(listOutages(line.id).filter(({ from, to }) => to - from > minutes(5))).toEqual([]);
    expect(text).not.toMatch(/caused no outage/);
    const isHarmless = line.tone === 'good' || /everyone (kept )?working|You replaced it before/.test(text);
    const isInTime = /in time, so/.test(text);
    return [
      ...(isHarmless || isInTime ? [line.id] : []),
      ...(isInTime ? [incidents.find(({ id }) => id === line.id)?.follows] : []),
    ];
  });
  for (const id of claims) expect(listOutages(id), id).toEqual([]);
  return claims.length;
}

describe('the story of a year (F6)', () => {
  it.each(
    Object.entries({ scripted: scriptedOperator, ...carelessOperators }).map(
      ([name, operator], index) => [name, 7 + index, operator] as const,
    ),
  )('calls a failure harmless only if nobody lost access (%s, seed %i)', (_, seed, operator) => {
    expect(checkClaims(worldOf(playYear(startYear(seed), operator)))).toBeGreaterThan(0);
  });

  it('reports a replaced power supply whose cord was left out, and does not credit the repair', () => {
    const session = playYear(startYear(7), scriptedOperator, 170 * DAY_MS);
    const findSupplies = () => listYearIncidents(worldOf(session)).filter(({ hit }) => hit.includes('/psu'));
    const waitForFailures = (count: number) => {
      while (findSupplies().length < count) session.advanceTo(session.nextEventAt() ?? expect.fail());
      wait(session, minutes(1));
    };
    waitForFailures(1);
    act(session, { type: 'disconnectCable', port: 'ARRAY1/psu1' });
    act(session, { type: 'removePart', part: 'ARRAY1/psu1' });
    act(session, { type: 'installPart', part: 'ARRAY1/psu1' }, hours(1));
    const world = worldOf(session);
    expect(toRiskLines(world, explainRisks(session, world, listOpenRisks(session, world)))).toMatchObject([
      { text: expect.stringContaining('power supply 1 of ARRAY1') },
    ]);
    waitForFailures(2);
    const [first, second] = listStoryLines(worldOf(session)).filter(({ title }) =>
      /power supply/.test(title),
    );
    expect(second?.minutes).toBeGreaterThan(0);
    expect(second?.notes).toContainEqual(expect.stringContaining('power cord'));
    expect(second?.notes.join()).not.toContain('in time');
    expect(first?.tone).toBe('warning');
    checkClaims(worldOf(session));
  });
});

describe('a design that accepts a single power feed (S1, S2)', () => {
  function startQuietYear(): Session {
    const session = startYear(1, quietRules);
    act(session, { type: 'startQuarter' });
    return session;
  }

  it('begins without an open risk, and without an alert about one', () => {
    const session = startQuietYear();
    expect([listOpenRisks(session, worldOf(session)), listCurrentAlerts(worldOf(session))]).toEqual([[], []]);
  });

  it('reports a node that is out of the cluster on the pager and in the story', () => {
    const session = startQuietYear();
    const listStory = () => listStoryLines(worldOf(session)).map(({ title, notes }) => [title, ...notes]);
    act(session, { type: 'holdPowerButton', device: 'NODE2' });
    expect(listCurrentAlerts(worldOf(session))).toContain('Service at risk');
    wait(session, 28 * DAY_MS);
    expect(listStory()).toEqual([
      ['NODE2 out of the cluster', expect.stringMatching(/28 days.*not rejoined/)],
    ]);
    act(session, { type: 'pressPowerButton', device: 'NODE2' }, hours(1));
    expect(listCurrentAlerts(worldOf(session))).toEqual([]);
    expect(listStory()).toEqual([
      ['NODE2 out of the cluster', expect.stringMatching(/rejoined after 28 days/)],
    ]);
  });

  it.each([
    ['scripted', scriptedOperator],
    ['no-spares', carelessOperators['no-spares']],
  ])('shows no alert as current while nothing is wrong (%s)', (_, operator) => {
    const session = startYear(7);
    const stale = new Set<string>();
    let quietDays = 0;
    for (let until: number = DAY_MS; until < 4 * QUARTER_MS; until += DAY_MS) {
      const world = worldOf(playYear(session, operator, until));
      const isQuiet =
        findMaintenanceWindow(world.now).from > world.now &&
        Object.keys(world.ledger.open).length === 0 &&
        listOpenRisks(session, world).length === 0 &&
        !listYearIncidents(world).some(({ isOpen }) => isOpen);
      if (!isQuiet) continue;
      quietDays += 1;
      for (const title of listCurrentAlerts(world)) stale.add(title);
    }
    expect(quietDays).toBeGreaterThan(200);
    expect([...stale]).toEqual([]);
  });
});
