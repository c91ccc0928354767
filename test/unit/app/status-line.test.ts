import { beforeAll, expect, it } from 'vitest';
import { type Disclosure, fullDisclosure, getClusterSnapshot } from '#cluster-view';
import { initI18n, loadTranslations } from '#i18n';
import { minutes, ms } from '#kernel';
import { createSession, type Session } from '#session';
import { listStatusItems } from '../../../src/app/play/room/stage/status-line.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

const readLine = (session: Session, disclosure: Disclosure = fullDisclosure) =>
  listStatusItems(getClusterSnapshot(session.frame().world, disclosure).model).map(({ text }) => text);

const start = (id: string) => createSession({ level: getBuiltInLevel(id), seed: 1 });

it('follows a failover, and names the failed node first', () => {
  const session = start('61-replace-a-drive');
  expect(readLine(session)).toEqual(['EVS1 on NODE1']);
  session.submit(
    { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } },
    'instructor',
  );
  session.advanceTo(ms(1000));
  expect(readLine(session)).toEqual(['NODE1 is not responding', 'EVS1: users affected']);
  expect(readLine(session, { ...fullDisclosure, internals: false })).toEqual([
    'EVS1: users affected',
    '2 of 2 nodes up',
  ]);
  session.advanceTo(minutes(5));
  expect(readLine(session)).toEqual(['NODE1: Down', 'EVS1 on NODE2']);
});

it('counts the virtual servers of a large cluster, and is empty before a cluster exists', () => {
  expect(readLine(start('07-three-and-one'))).toEqual(['3 clustered servers online']);
  expect(readLine(start('01-first-cluster'))).toEqual([]);
});
