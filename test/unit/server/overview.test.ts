import { expect, it } from 'vitest';
import { Desk, type ReportedDeskState } from '#classroom';
import { ms } from '#kernel';
import { ClassStore, openSqlite } from '#server';
import { createSession } from '#session';
import { AttemptVerifier } from '../../../src/server/lab/attempt-verifier.ts';
import { ClassOverviewService } from '../../../src/server/lab/overview.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { InProcessVerifier } from '../../support/class/test-server.ts';

const level = getBuiltInLevel('06-somebody-elses-cluster');
const SEED = 7;

/** Returns a desk that submitted one command at `commandAt` and then advanced to `now`. */
function deskAt(now: number, commandAt: number): Desk {
  const session = createSession({ level, seed: SEED });
  const desk = new Desk(session, { orders: [], have: 0, restarts: 0 }, () => {}, Date.now);
  session.advanceTo(ms(commandAt));
  session.submit({ type: 'pauseNode', node: 'NODE2' });
  session.advanceTo(ms(now));
  return desk;
}

const { db: queries } = await ClassStore.open(openSqlite(':memory:'));

/** Returns the overview for a class with one desk. Use `overrides` to make the desk report a false hash. */
function overviewOf(current: () => Desk, overrides: () => { readonly hash?: string } = () => ({})) {
  const news = () => current().nextUpdate({ attempt: 1, seq: 0 });
  const lab = { kind: 'lab', levelHash: level.hash };
  const store = {
    seatsOf: async () => [{ id: 'a', classId: 'c', name: 'Anna', seed: SEED, class: lab }],
    states: async () => new Map([['a', { ...news(), ...overrides(), seq: news().entries.length }]]),
    db: queries,
    level: async () => level,
    run: async (_: string, state: ReportedDeskState, after: number) => ({
      ...state,
      entries: news().entries.slice(after),
    }),
    pastStates: async () => [],
    results: { ofSeat: async () => [] },
  } as unknown as ClassStore;
  const verifier = new InProcessVerifier();
  return new ClassOverviewService(store, verifier, new AttemptVerifier(store, verifier, console));
}

it('a desk remains verified after a page reload moves its time back slightly', async () => {
  let desk = deskAt(300_000, 60_000);
  const overview = overviewOf(() => desk);
  expect(await overview.desks('c')).toMatchObject([{ doubt: null, row: { now: 300_000 } }]);
  desk = deskAt(280_000, 60_000);
  expect(await overview.desks('c')).toMatchObject([{ doubt: null, row: { now: 280_000 } }]);
  desk = deskAt(400_000, 60_000);
  desk.session.submit({ type: 'resumeNode', node: 'NODE2' });
  expect(await overview.desks('c')).toMatchObject([{ doubt: null }]);
});

it('a desk fails verification if its hash does not match its log', async () => {
  let desk = deskAt(300_000, 60_000);
  let overrides = {};
  const overview = overviewOf(
    () => desk,
    () => overrides,
  );
  expect(await overview.desks('c')).toMatchObject([{ doubt: null }]);
  desk = deskAt(310_000, 60_000);
  overrides = { hash: '0123456789abcdef' };
  expect(await overview.desks('c')).toMatchObject([{ doubt: { why: 'hash' } }]);
});
