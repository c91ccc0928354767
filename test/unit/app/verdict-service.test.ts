import { beforeAll, expect, it } from 'vitest';
import { initI18n, loadTranslations } from '#i18n';
import { minutes } from '#kernel';
import { createSession, runScript } from '#session';
import { listAnswers } from '../../../src/app/play/debrief/verdict-text.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

it('does not say "some" if every mailbox is empty at the end', () => {
  const session = createSession({ level: getBuiltInLevel('44-dial-tone-recovery'), seed: 1 });
  // The first two steps mount an empty database.
  runScript(session, session.level.reference.slice(0, 2), session.level.setup.deadlineMs + minutes(1));
  const { world } = session.frame();
  const [service] = listAnswers({
    session,
    world,
    report: session.report(),
    titleOf: String,
    nameCause: String,
  });
  expect(service?.detail).toBe('All users can connect, but their mailboxes are empty.');
});

it('mentions a later failure that did not have to be repaired', () => {
  const session = createSession({ level: getBuiltInLevel('28-the-red-light'), seed: 4 });
  runScript(session, session.level.reference, session.level.setup.deadlineMs + minutes(1));
  const run = { session, world: session.frame().world, report: session.report() };
  expect(listAnswers({ ...run, titleOf: String, nameCause: String }).at(-1)).toMatchObject({
    limit: 'gold',
    detail: 'The required repairs are done. Optional, and still open: hang',
  });
});
