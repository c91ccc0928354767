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

/** A desk that has had these orders and worked for a while. */
function played(orders: readonly Order[]) {
  const session = createSession({ level, seed: SEED });
  const desk = new Desk(session, { orders: [], have: 0, restarts: 0 }, () => {}, Date.now);
  session.submit({ type: 'pauseNode', node: 'NODE2' });
  desk.take({ t: 'orders', after: 0, upTo: orders.length, orders });
  desk.timed.advanceTo(ms(600_000));
  session.submit({ type: 'resumeNode', node: 'NODE2' });
  return { desk, news: desk.news({ attempt: 1, seq: 0 }) };
}

describe('the log of a desk', () => {
  it('leads to the same world wherever it is lived through, with what the trainer did in it', () => {
    const orders = [order(1, { do: strike, at: 90_000 }), order(2, { say: 'Look' })];
    const { desk, news } = played(orders);
    const given = news.entries.find(({ actor }) => actor === 'instructor');
    expect(given).toMatchObject({ at: 90_000, command: strike });
    const follower = new Follower(level, SEED);
    expect(follower.take(news.entries, orders, news).ok).toBe(true);
    expect(follower.session.hash()).toBe(desk.session.hash());
  });

  const forged: readonly (readonly [string, (entries: LogEntry[]) => void, string])[] = [
    ['an entry left out', (entries) => entries.splice(1, 1), 'order'],
    ['a deed put into the past', (entries) => Object.assign(entries[2] ?? {}, { at: 1000 }), 'time'],
    [
      'a repair in the name of the trainer',
      (entries) => Object.assign(entries[0] ?? {}, { actor: 'instructor' }),
      'notGiven',
    ],
    [
      "the trainer's fault softened",
      (entries) => Object.assign(entries[1] ?? {}, { command: { ...strike, fault: 'nic' } }),
      'notGiven',
    ],
    [
      'a command of another game',
      (entries) => Object.assign(entries[0] ?? {}, { command: { type: 'win' } }),
      'command',
    ],
    ['a script at work', (entries) => Object.assign(entries[0] ?? {}, { actor: 'script' }), 'notGiven'],
  ];
  it.each(forged)('is not confirmed with %s', (_, forge, why) => {
    const orders = [order(1, { do: strike, at: 90_000 })];
    const { news } = played(orders);
    const entries = structuredClone(news.entries) as LogEntry[];
    forge(entries);
    const lived = new Follower(level, SEED).take(entries, orders, news);
    expect(lived).toMatchObject({ ok: false, error: { why } });
  });

  it('is not confirmed when the browser shows another world', () => {
    const { news } = played([]);
    const lived = new Follower(level, SEED).take(news.entries, [], { ...news, hash: '0123456789abcdef' });
    expect(lived).toEqual({ ok: false, error: { seq: null, why: 'hash' } });
  });
});

describe('an order', () => {
  it('comes again when the trainee goes back to before it', () => {
    const { desk } = played([order(1, { do: strike, at: 90_000 })]);
    desk.session.takeBack(1);
    expect(desk.session.log()).toHaveLength(0);
    desk.timed.advanceTo(ms(600_000));
    expect(desk.session.log()).toMatchObject([{ at: 90_000, command: strike }]);
    expect(desk.attempt()).toBe(2);
  });

  it('does not wait for what was planned before it', () => {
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

  it('that was taken back comes no more, and stays where it had come', () => {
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
    // What a page that is loaded anew reads from the log, and what follows when the trainee goes back to the beginning.
    const again = new Desk(desk.session, desk.memory(), () => {}, Date.now);
    again.timed.advanceTo(ms(1_000_000));
    expect(struckAt()).toEqual([90_000, 800_000]);
    while (desk.session.log().length > 0) desk.session.takeBack(1);
    again.timed.advanceTo(ms(1_000_000));
    expect(struckAt()).toEqual([800_000]);
  });

  it('is asked for again when one before it is missing', () => {
    const { desk } = played([]);
    expect(desk.take({ t: 'orders', after: 3, upTo: 4, orders: [order(4, { do: strike })] })).toBe(false);
    expect(desk.memory().have).toBe(0);
  });

  it('counts once however often it arrives', () => {
    const { desk } = played([order(1, { do: strike })]);
    const { length } = desk.session.log();
    expect(desk.take({ t: 'orders', after: 0, upTo: 1, orders: [order(1, { do: strike })] })).toBe(true);
    expect(desk.session.log()).toHaveLength(length);
  });
});

it('a long log goes in pieces that fit into a message', () => {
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

it('a browser that takes over a seat does not repeat a fault when the orders arrive after the log', () => {
  const orders = [order(1, { do: strike })];
  const { session } = played(orders).desk;
  const log = session.log();
  const desk = new Desk(session, { orders: [], have: 0, restarts: 0 }, () => {}, Date.now);
  desk.timed.advanceTo(ms(601_000));
  desk.take({ t: 'orders', after: 0, upTo: 1, orders });
  expect(session.log()).toEqual(log);
});
