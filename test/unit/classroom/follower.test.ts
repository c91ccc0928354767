import { describe, expect, it } from 'vitest';
import { Desk, Follower, type LogEntry, type Order } from '#classroom';
import { ms } from '#kernel';
import { createSession } from '#session';
import { levelCalled } from '../../levels/support.ts';

const level = levelCalled('06-somebody-elses-cluster');
const SEED = 7;
const strike = { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } } as const;

const order = (n: number, rest: Partial<Order>): Order => ({
  n,
  id: `order-${n}`,
  to: 'all',
  at: null,
  given: 0,
  ...rest,
});

/** Returns a desk that has received the instructor commands and played for ten minutes. */
function played(orders: readonly Order[]) {
  const session = createSession({ level, seed: SEED });
  const desk = new Desk(session, { orders: [], have: 0, restarts: 0 }, () => {}, Date.now);
  session.submit({ type: 'pauseNode', node: 'NODE2' });
  desk.take({ t: 'orders', after: 0, upTo: orders.length, orders });
  desk.timed.advanceTo(ms(600_000));
  session.submit({ type: 'resumeNode', node: 'NODE2' });
  return { desk, news: desk.news({ attempt: 1, seq: 0 }) };
}

describe('desk command log', () => {
  it('replays to the same world, including instructor commands', () => {
    const orders = [order(1, { do: strike, at: 90_000 }), order(2, { say: 'Look' })];
    const { desk, news } = played(orders);
    const given = news.entries.find(({ actor }) => actor === 'instructor');
    expect(given).toMatchObject({ at: 90_000, command: strike });
    const follower = new Follower(level, SEED);
    expect(follower.take(news.entries, orders, news).ok).toBe(true);
    expect(follower.session.hash()).toBe(desk.session.hash());
  });

  const forged: readonly (readonly [string, (entries: LogEntry[]) => void, string])[] = [
    ['a missing entry', (entries) => entries.splice(1, 1), 'order'],
    ['a backdated command', (entries) => Object.assign(entries[2] ?? {}, { at: 1000 }), 'time'],
    [
      'a trainee command attributed to the instructor',
      (entries) => Object.assign(entries[0] ?? {}, { actor: 'instructor' }),
      'notGiven',
    ],
    [
      'a modified instructor fault',
      (entries) => Object.assign(entries[1] ?? {}, { command: { ...strike, fault: 'nic' } }),
      'notGiven',
    ],
    [
      'an unknown command',
      (entries) => Object.assign(entries[0] ?? {}, { command: { type: 'win' } }),
      'command',
    ],
    ['a scripted command', (entries) => Object.assign(entries[0] ?? {}, { actor: 'script' }), 'notGiven'],
  ];
  it.each(forged)('fails verification with %s', (_, forge, why) => {
    const orders = [order(1, { do: strike, at: 90_000 })];
    const { news } = played(orders);
    const entries = structuredClone(news.entries) as LogEntry[];
    forge(entries);
    const lived = new Follower(level, SEED).take(entries, orders, news);
    expect(lived).toMatchObject({ ok: false, error: { why } });
  });

  it('fails verification if the browser reports a different hash', () => {
    const { news } = played([]);
    const lived = new Follower(level, SEED).take(news.entries, [], { ...news, hash: '0123456789abcdef' });
    expect(lived).toEqual({ ok: false, error: { seq: null, why: 'hash' } });
  });
});

describe('instructor command', () => {
  it('is reapplied when the trainee rewinds to an earlier time', () => {
    const { desk } = played([order(1, { do: strike, at: 90_000 })]);
    desk.session.takeBack(1);
    expect(desk.session.log()).toHaveLength(0);
    desk.timed.advanceTo(ms(600_000));
    expect(desk.session.log()).toMatchObject([{ at: 90_000, command: strike }]);
    expect(desk.attempt()).toBe(2);
  });

  it('is not blocked by an earlier command that is scheduled for a later time', () => {
    const later = { ...strike, target: { kind: 'node', node: 'NODE2' } } as const;
    const orders = [
      order(1, { do: later, at: 400_000 }),
      order(2, { do: strike }),
      order(3, { do: later, at: 200_000 }),
    ];
    const { desk, news } = played(orders);
    const given = news.entries.filter(({ actor }) => actor === 'instructor');
    expect(given).toMatchObject([
      { at: 0, command: strike },
      { at: 200_000, command: later },
      { at: 400_000, command: later },
    ]);
    const follower = new Follower(level, SEED);
    expect(follower.take(news.entries, orders, news).ok).toBe(true);
    desk.session.takeBack(1);
    desk.timed.advanceTo(ms(600_000));
    expect(desk.session.log().filter(({ actor }) => actor === 'instructor')).toHaveLength(3);
  });

  it('is not applied after withdrawal, but stays in the log if already applied', () => {
    const orders = [order(1, { do: strike, at: 90_000 }), order(2, { do: strike, at: 700_000 })];
    const { desk } = played(orders);
    const struckAt = () =>
      desk.session.log().flatMap(({ at, actor }) => (actor === 'instructor' ? [at] : []));
    const newer = [
      order(3, { withdraw: 1 }),
      order(4, { withdraw: 2 }),
      order(5, { do: strike, at: 800_000 }),
    ];
    desk.take({ t: 'orders', after: 2, upTo: 5, orders: newer });
    desk.timed.advanceTo(ms(900_000));
    expect(struckAt()).toEqual([90_000, 800_000]);
    const news = desk.news({ attempt: 1, seq: 0 });
    expect(new Follower(level, SEED).take(news.entries, [...orders, ...newer], news).ok).toBe(true);
    // Simulate a page reload, and then a rewind to the start.
    const again = new Desk(desk.session, desk.memory(), () => {}, Date.now);
    again.timed.advanceTo(ms(1_000_000));
    expect(struckAt()).toEqual([90_000, 800_000]);
    while (desk.session.log().length > 0) desk.session.takeBack(1);
    again.timed.advanceTo(ms(1_000_000));
    expect(struckAt()).toEqual([800_000]);
  });

  it('is requested again if an earlier command is missing', () => {
    const { desk } = played([]);
    expect(desk.take({ t: 'orders', after: 3, upTo: 4, orders: [order(4, { do: strike })] })).toBe(false);
    expect(desk.memory().have).toBe(0);
  });

  it('is applied only once if it is delivered repeatedly', () => {
    const { desk } = played([order(1, { do: strike })]);
    const { length } = desk.session.log();
    expect(desk.take({ t: 'orders', after: 0, upTo: 1, orders: [order(1, { do: strike })] })).toBe(true);
    expect(desk.session.log()).toHaveLength(length);
  });
});

it('splits a long log into chunks that fit in a message', () => {
  const { desk } = played([]);
  for (let deed = 0; deed < 900; deed++)
    desk.session.submit({ type: deed % 2 === 0 ? 'pauseNode' : 'resumeNode', node: 'NODE2' });
  const follower = new Follower(level, SEED);
  let seq = 0;
  let pieces = 0;
  while (desk.hasDeedsAfter({ attempt: 1, seq })) {
    const news = desk.news({ attempt: 1, seq });
    expect(JSON.stringify(news).length).toBeLessThan(64_000);
    expect(follower.take(news.entries, [], news).ok).toBe(true);
    seq += news.entries.length;
    pieces += 1;
  }
  expect(pieces).toBeGreaterThan(1);
  expect(follower.session.hash()).toBe(desk.session.hash());
});

it('a browser that takes over a seat does not repeat a fault when instructor commands arrive after the log', () => {
  const orders = [order(1, { do: strike })];
  const { session } = played(orders).desk;
  const log = session.log();
  const desk = new Desk(session, { orders: [], have: 0, restarts: 0 }, () => {}, Date.now);
  desk.timed.advanceTo(ms(601_000));
  desk.take({ t: 'orders', after: 0, upTo: 1, orders });
  expect(session.log()).toEqual(log);
});
