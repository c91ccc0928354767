import { beforeAll, expect, it } from 'vitest';
import { getClusterSnapshot, getLevelDisclosure } from '#cluster-view';
import { countAllAffectedUsers, listServices } from '#domain/selectors';
import { initI18n, loadTranslations, translate } from '#i18n';
import { ms } from '#kernel';
import { getLevelActivity, listOpenRisks, type Session } from '#session';
import { findOutdatedMessages } from '../../src/app/game/pager/outdated-messages.ts';
import { listPagerMessages } from '../../src/app/game/pager/pager-messages.ts';
import { getPagerOptions } from '../../src/app/game/pager/pager-options.ts';
import { getRackAnnotations } from '../../src/app/play/cluster-view/rack-annotations.ts';
import { listDesks } from '../../src/app/play/office/office-view.ts';
import { listStatusItems } from '../../src/app/play/room/stage/status-line.ts';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { playRandomCommands } from '../support/random-run.ts';
import { isSampled } from '../support/sample.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

const COMMANDS = 24;
const STATES = 4;

const ids = listBuiltInLevelIds()
  .filter((id) => getLevelActivity(getBuiltInLevel(id)).hasSimulation)
  .filter((_, index) => isSampled(index, 4));

/** S2: the status line, the racks, the pager, the office and the risks agree with each other. */
function expectNoContradiction(session: Session): void {
  const { level } = session;
  const { world } = session.frame();
  const { model } = getClusterSnapshot(world, getLevelDisclosure(level, false));
  const down = listServices(world).filter(
    ({ id }) => world.ledger.open[id]?.users && !world.ledger.open[id].moving,
  );
  const names = down.map(({ group }) => world.entities.group[group]?.name ?? '');
  const badges = [...getRackAnnotations(world, model).values()].flatMap(({ groups }) => groups);
  const green = [...listStatusItems(model), ...badges.map(({ name, tone }) => ({ text: `${name} `, tone }))]
    .filter(({ tone }) => tone === 'good')
    .filter(({ text }) => names.some((name) => text.startsWith(`${name} `)));
  expect(green).toEqual([]);
  const messages = listPagerMessages(world, translate, getPagerOptions(level, 'en', false));
  const outdated = findOutdatedMessages(messages, world);
  const contradicted = messages
    .filter((message) => !outdated.has(message) && message.event.type === 'users.restored')
    .filter(({ event }) => down.some(({ id }) => id === event.subject));
  expect(contradicted).toEqual([]);
  const isFrozen = listDesks(world, 18).some((desk) => desk === 'frozen' || desk === 'calling');
  expect(isFrozen).toBe(countAllAffectedUsers(world) > 0);
  const failed = model.groups
    .filter(({ state }) => state === 'Failed')
    .map(({ name }) => ({ kind: 'group', name }));
  expect(listOpenRisks(session, world)).toEqual(expect.arrayContaining(failed));
}

it.each(ids)('the statements hold in random states of %s', async (id) => {
  const played = await playRandomCommands(getBuiltInLevel(id), 7, COMMANDS);
  for (let state = 1; state <= STATES; state += 1) {
    const session = played.fork(ms(Math.floor((played.frame().world.now * state) / STATES)));
    expectNoContradiction(session);
  }
});
