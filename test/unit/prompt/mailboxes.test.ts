import { describe, expect, it, test } from 'vitest';
import type { ClientKind, World } from '#domain';
import { getClientUserCounts } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { findMailSymptom, listClientKindsInUse, listMailboxes, SAMPLE_MAILBOXES } from '#prompt';
import { addTestMessage, connect } from '../../../src/consoles/workstation/mail-session.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { startVariant } from '../../support/level-variants.ts';
import { clusterRun } from './support.ts';

const OWA_CASE = '32-every-second-click';

const symptomsOf = (world: World, client: ClientKind) =>
  listMailboxes(world, SAMPLE_MAILBOXES).map((mailbox) => findMailSymptom(world, mailbox, client));

describe.each(['27-not-arrived', '31-half-the-house', OWA_CASE])('the workstation in %s', (level) => {
  const variants = getBuiltInLevel(level).twists?.flatMap(({ from }) => from.map(({ id }) => id)) ?? [];

  it.each(variants)('agrees with the ledger in the variant %s', (variant) => {
    const session = startVariant(level, variant);
    session.advanceTo(ms(session.frame().world.now + minutes(1)));
    const { world } = session.frame();
    const mailboxes = listMailboxes(world, SAMPLE_MAILBOXES);
    for (const evs of new Set(mailboxes.map((mailbox) => mailbox.evs)))
      for (const { client, users, without } of getClientUserCounts(world, evs.id)) {
        const own = mailboxes.filter((mailbox) => mailbox.evs === evs);
        const failing = own.filter((mailbox) => findMailSymptom(world, mailbox, client) !== null).length;
        expect({ some: failing > 0, all: failing === own.length }).toEqual({
          some: without > 0,
          all: without === users,
        });
      }
  });
});

it.each([
  ['web1-hangs', ['noResponse', null, 'noResponse', null]],
  ['web2-hangs', [null, 'noResponse', null, 'noResponse']],
  ['both-stopped', Array(4).fill('noConnection')],
  ['instance-offline', Array(4).fill('mailboxUnavailable')],
  ['certificate', Array(4).fill('sslRequired')],
])('in the variant %s, only browser users see a symptom', (variant, expected) => {
  const { world } = startVariant(OWA_CASE, variant).frame();
  expect(listClientKindsInUse(world)).toEqual(['outlook', 'owa']);
  expect(symptomsOf(world, 'owa')).toEqual(expected);
  expect(symptomsOf(world, 'outlook')).toEqual([null, null, null, null]);
});

test('a test message waits while the store is dismounted and arrives after the repair', () => {
  const run = clusterRun();
  const store = {
    node: 'NODE1',
    server: 'EVS1',
    storageGroup: 'First Storage Group',
    store: 'Mailbox Store (EVS1)',
  };
  run.do({ type: 'dismountStore', ...store });
  const failed = connect(run.world, 'user1', 'outlook', addTestMessage([]));
  expect(failed).toMatchObject({ symptom: 'mailboxUnavailable', messages: [{ status: 'notSent' }] });
  run.do({ type: 'mountStore', ...store });
  run.wait(minutes(1));
  expect(connect(run.world, 'user1', 'outlook', failed.messages)).toMatchObject({
    symptom: null,
    messages: [{ number: 1, status: 'delivered' }],
  });
});

test('a test message is queued while SMTP is offline (E-16)', () => {
  const session = startVariant(OWA_CASE, 'web1-hangs');
  const resource = Object.values(session.frame().world.entities.resource).find(({ resourceType }) =>
    resourceType.includes('SMTP'),
  );
  session.submit({ type: 'offlineResource', resource: resource?.name ?? '' });
  session.advanceTo(ms(session.frame().world.now + minutes(1)));
  expect(connect(session.frame().world, 'user1', 'outlook', addTestMessage([]))).toMatchObject({
    symptom: null,
    messages: [{ status: 'queued' }],
  });
});
