import { beforeAll, describe, expect, it } from 'vitest';
import { fullDisclosure } from '#cluster-view';
import { initI18n, loadTranslations, translate } from '#i18n';
import { minutes, ms } from '#kernel';
import { buildRackViewModel } from '#rack/model';
import { createSession, type Session } from '#session';
import { listPagerMessages } from '../../../src/app/game/pager/pager-messages.ts';
import { buildOfficeView, describeOffice } from '../../../src/app/play/office/office-view.ts';
import { getAmbience } from '../../../src/app/play/room/room-sounds.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

function applyAndWait(session: Session, type: 'injectFault' | 'healFault'): void {
  const result = session.submit({ type, fault: 'utility', target: { kind: 'cluster' } }, 'instructor');
  expect(result).toMatchObject({ ok: true });
  session.advanceTo(ms(session.frame().world.now + 1000));
}

function observe(session: Session) {
  const { world } = session.frame();
  const rack = buildRackViewModel(world);
  const ups = rack.devices.find(({ name }) => name === 'UPS-A');
  return {
    dark: [rack.isDark, buildOfficeView(world, fullDisclosure)?.isDark],
    saysDark: describeOffice(world, fullDisclosure).includes('The lights are out'),
    ups: [ups?.status, ups?.led],
    alarms: getAmbience(world, []).alarms,
    pages: listPagerMessages(world, translate).flatMap(({ title }) => (title.includes('UPS') ? title : [])),
  };
}

describe.each([
  ['a UPS without an inlet', () => createTemplateSession('active-passive')],
  ['a UPS on a feed', () => createSession({ level: getBuiltInLevel('64-power-failure'), seed: 1 })],
])('a power failure with %s', (_, start) => {
  it('darkens the building, sounds the alarm and pages, until the power returns', () => {
    const session = start();
    const normal = { dark: [false, false], saysDark: false, ups: ['on', 'good'], alarms: [] };
    expect(observe(session)).toEqual({ ...normal, pages: [] });
    applyAndWait(session, 'injectFault');
    expect(observe(session)).toEqual({
      dark: [true, true],
      saysDark: true,
      ups: ['onBattery', 'warning'],
      alarms: ['powerAlarm'],
      pages: ['Monitoring: UPS on battery'],
    });
    applyAndWait(session, 'healFault');
    expect(observe(session)).toEqual({
      ...normal,
      pages: ['Monitoring: UPS on battery', 'Monitoring: UPS input power restored'],
    });
  });
});

it('leaves the lights on when only a server loses power', () => {
  const session = createTemplateSession('active-passive');
  session.submit(
    { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } },
    'instructor',
  );
  session.advanceTo(ms(session.frame().world.now + minutes(1)));
  expect(buildRackViewModel(session.frame().world).devices).toContainEqual(
    expect.objectContaining({ name: 'NODE1', powered: false }),
  );
  expect(observe(session)).toMatchObject({ dark: [false, false], ups: ['on', 'good'], pages: [] });
});
