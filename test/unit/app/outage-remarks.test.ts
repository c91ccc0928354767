import { describe, expect, it } from 'vitest';
import { translateEnglish } from '#courseware/translate';
import { getYearScores } from '#domain';
import { countAllAffectedUsers, lostUserMs } from '#domain/selectors';
import { hours, minutes, ms } from '#kernel';
import { createSession, type Session } from '#session';
import { listPagerMessages, type PagerOptions } from '../../../src/app/game/pager/pager-messages.ts';
import { findBudgetEnd } from '../../../src/app/game/pager/remarks.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { quietRules, startYear } from '../../support/years.ts';

const worldOf = (session: Session) => session.frame().world;
const wait = (session: Session, spanMs: number) => session.advanceTo(ms(worldOf(session).now + spanMs));
const submit = (session: Session, type: 'offlineGroup' | 'onlineGroup', group = 'EVS1') =>
  expect(session.submit({ type, group })).toMatchObject({ ok: true });

/** Lists the messages from people that take no reply. */
function listRemarks(session: Session, par: number | null = null, options: PagerOptions = {}) {
  const world = worldOf(session);
  return listPagerMessages({ ...world, budgetEndedAt: findBudgetEnd(world, par) }, translateEnglish, options)
    .filter(({ isOutage, request, id }) => isOutage && request === undefined && !id.endsWith('restartAll'))
    .map((message) => ({ ...message, turn: message.id.split('.')[1] }));
}

describe('remarks in a long outage', () => {
  it('come at the length and the cost that they name, and never stop a skip', () => {
    const session = createTemplateSession('active-passive');
    submit(session, 'offlineGroup');
    wait(session, hours(9));
    const remarks = listRemarks(session);
    const began = remarks[0]?.event.at ?? expect.fail();
    expect(countAllAffectedUsers(worldOf(session))).toBe(300);
    expect(remarks.map(({ turn, sender, at }) => [turn, sender, (at - began) / minutes(1)])).toEqual([
      ['onPaper', 'reception', 20],
      ['byPhone', 'sales', 45],
      ['spreadsheet', 'headOfIt', (250 * 60) / 300],
      ['weKnow', 'helpDesk', 60],
      ['noPads', 'reception', 120],
      ['byBicycle', 'sales', 240],
      ['workingYear', 'headOfIt', (2000 * 60) / 300],
      ['howAreYou', 'helpDesk', 480],
    ]);
    expect(remarks.filter(({ needsDecision }) => needsDecision)).toEqual([]);
  });

  it('stop when service returns, and do not add up separate outages', () => {
    const session = createTemplateSession('active-passive');
    for (const length of [minutes(30), minutes(10), minutes(10)]) {
      submit(session, 'offlineGroup');
      wait(session, length);
      submit(session, 'onlineGroup');
      wait(session, hours(1));
    }
    expect(lostUserMs(worldOf(session))).toBeGreaterThan(hours(250));
    expect(listRemarks(session).map(({ turn }) => turn)).toEqual(['onPaper']);
  });

  it('are made once when the outages of two servers overlap', () => {
    const session = createSession({ level: getBuiltInLevel('16-pairs'), seed: 1 });
    submit(session, 'offlineGroup');
    wait(session, minutes(5));
    submit(session, 'offlineGroup', 'EVS2');
    wait(session, minutes(30));
    expect(listRemarks(session).filter(({ turn }) => turn === 'onPaper')).toHaveLength(1);
  });

  it('include the manager when the budget of a shift is gone, unless she is muted', () => {
    const session = createTemplateSession('active-passive');
    const par = 300 * minutes(4);
    submit(session, 'offlineGroup');
    wait(session, minutes(3));
    expect(listRemarks(session, par, { hasManager: true })).toEqual([]);
    wait(session, minutes(3));
    expect(listRemarks(session, par, { hasManager: true })).toMatchObject([{ turn: 'shiftBudget' }]);
    expect(listRemarks(session, par, { hasManager: false })).toEqual([]);
  });

  it('include the head of IT from the moment that a year misses its target', () => {
    const session = startYear(1, { ...quietRules, targetMinutes: 5 });
    expect(session.submit({ type: 'startQuarter' })).toMatchObject({ ok: true });
    wait(session, hours(1));
    submit(session, 'offlineGroup');
    const states = Array.from({ length: 16 }, () => {
      wait(session, 30_000);
      const isSaid = listRemarks(session).some(({ turn }) => turn === 'yearBudget');
      expect(isSaid).toBe(!getYearScores(worldOf(session)).metTarget);
      return isSaid;
    });
    expect(new Set(states)).toEqual(new Set([false, true]));
  });
});
