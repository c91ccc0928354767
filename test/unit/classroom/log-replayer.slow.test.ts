import { describe, expect, it } from 'vitest';
import { Desk, type InstructorCommand, type LogEntry, LogReplayer } from '#classroom';
import { ms } from '#kernel';
import { createSession } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';

const level = getBuiltInLevel('06-somebody-elses-cluster');
const SEED = 7;
const powerFault = { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } } as const;

const instructorCommand = (n: number, rest: Partial<InstructorCommand>): InstructorCommand => ({
  n,
  id: `order-${n}`,
  to: 'all',
  at: null,
  given: 0,
  ...rest,
});

/** Returns a desk that has received the instructor commands and played for ten minutes. */
function playAtDesk(orders: readonly InstructorCommand[]) {
  const session = createSession({ level, seed: SEED });
  const desk = new Desk(session, { orders: [], have: 0, restarts: 0 }, () => {}, Date.now);
  session.submit({ type: 'pauseNode', node: 'NODE2' });
  desk.receiveCommands({ t: 'orders', after: 0, upTo: orders.length, orders });
  desk.timed.advanceTo(ms(600_000));
  session.submit({ type: 'resumeNode', node: 'NODE2' });
  return { desk, news: desk.nextUpdate({ attempt: 1, seq: 0 }) };
}

describe('desk command log', () => {
  it('replays to the same world, including instructor commands', () => {
    const orders = [
      instructorCommand(1, { do: powerFault, at: 90_000 }),
      instructorCommand(2, { say: 'Look' }),
    ];
    const { desk, news } = playAtDesk(orders);
    const given = news.entries.find(({ actor }) => actor === 'instructor');
    expect(given).toMatchObject({ at: 90_000, command: powerFault });
    const replayer = new LogReplayer(level, SEED);
    expect(replayer.replay(news.entries, orders, news).ok).toBe(true);
    expect(replayer.session.hash()).toBe(desk.session.hash());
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
      (entries) => Object.assign(entries[1] ?? {}, { command: { ...powerFault, fault: 'nic' } }),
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
    const orders = [instructorCommand(1, { do: powerFault, at: 90_000 })];
    const { news } = playAtDesk(orders);
    const entries = structuredClone(news.entries) as LogEntry[];
    forge(entries);
    const result = new LogReplayer(level, SEED).replay(entries, orders, news);
    expect(result).toMatchObject({ ok: false, error: { why } });
  });

  it('fails verification if the browser reports a different hash', () => {
    const { news } = playAtDesk([]);
    const result = new LogReplayer(level, SEED).replay(news.entries, [], {
      ...news,
      hash: '0123456789abcdef',
    });
    expect(result).toEqual({ ok: false, error: { seq: null, why: 'hash' } });
  });
});

describe('instructor command', () => {
  it('is reapplied when the trainee rewinds to an earlier time', () => {
    const { desk } = playAtDesk([instructorCommand(1, { do: powerFault, at: 90_000 })]);
    desk.session.takeBack(1);
    expect(desk.session.log()).toHaveLength(0);
    desk.timed.advanceTo(ms(600_000));
    expect(desk.session.log()).toMatchObject([{ at: 90_000, command: powerFault }]);
    expect(desk.attempt()).toBe(2);
  });

  it('is not blocked by an earlier command that is scheduled for a later time', () => {
    const later = { ...powerFault, target: { kind: 'node', node: 'NODE2' } } as const;
    const orders = [
      instructorCommand(1, { do: later, at: 400_000 }),
      instructorCommand(2, { do: powerFault }),
      instructorCommand(3, { do: later, at: 200_000 }),
    ];
    const { desk, news } = playAtDesk(orders);
    const given = news.entries.filter(({ actor }) => actor === 'instructor');
    expect(given).toMatchObject([
      { at: 0, command: powerFault },
      { at: 200_000, command: later },
      { at: 400_000, command: later },
    ]);
    const replayer = new LogReplayer(level, SEED);
    expect(replayer.replay(news.entries, orders, news).ok).toBe(true);
    desk.session.takeBack(1);
    desk.timed.advanceTo(ms(600_000));
    expect(desk.session.log().filter(({ actor }) => actor === 'instructor')).toHaveLength(3);
  });

  it('is not applied after withdrawal, but stays in the log if already applied', () => {
    const orders = [
      instructorCommand(1, { do: powerFault, at: 90_000 }),
      instructorCommand(2, { do: powerFault, at: 700_000 }),
    ];
    const { desk } = playAtDesk(orders);
    const faultTimes = () =>
      desk.session.log().flatMap(({ at, actor }) => (actor === 'instructor' ? [at] : []));
    const newer = [
      instructorCommand(3, { withdraw: 1 }),
      instructorCommand(4, { withdraw: 2 }),
      instructorCommand(5, { do: powerFault, at: 800_000 }),
    ];
    desk.receiveCommands({ t: 'orders', after: 2, upTo: 5, orders: newer });
    desk.timed.advanceTo(ms(900_000));
    expect(faultTimes()).toEqual([90_000, 800_000]);
    const news = desk.nextUpdate({ attempt: 1, seq: 0 });
    expect(new LogReplayer(level, SEED).replay(news.entries, [...orders, ...newer], news).ok).toBe(true);
    // Simulate a page reload, and then a rewind to the start.
    const reloaded = new Desk(desk.session, desk.getSavedState(), () => {}, Date.now);
    reloaded.timed.advanceTo(ms(1_000_000));
    expect(faultTimes()).toEqual([90_000, 800_000]);
    while (desk.session.log().length > 0) desk.session.takeBack(1);
    reloaded.timed.advanceTo(ms(1_000_000));
    expect(faultTimes()).toEqual([800_000]);
  });

  it('is requested again if an earlier command is missing', () => {
    const { desk } = playAtDesk([]);
    expect(
      desk.receiveCommands({
        t: 'orders',
        after: 3,
        upTo: 4,
        orders: [instructorCommand(4, { do: powerFault })],
      }),
    ).toBe(false);
    expect(desk.getSavedState().have).toBe(0);
  });

  it('is applied only once if it is delivered repeatedly', () => {
    const { desk } = playAtDesk([instructorCommand(1, { do: powerFault })]);
    const { length } = desk.session.log();
    expect(
      desk.receiveCommands({
        t: 'orders',
        after: 0,
        upTo: 1,
        orders: [instructorCommand(1, { do: powerFault })],
      }),
    ).toBe(true);
    expect(desk.session.log()).toHaveLength(length);
  });
});

it('splits a long log into chunks that fit in a message', () => {
  const { desk } = playAtDesk([]);
  for (let index = 0; index < 900; index++)
    desk.session.submit({ type: index % 2 === 0 ? 'pauseNode' : 'resumeNode', node: 'NODE2' });
  const replayer = new LogReplayer(level, SEED);
  let seq = 0;
  let chunks = 0;
  while (desk.hasEntriesAfter({ attempt: 1, seq })) {
    const news = desk.nextUpdate({ attempt: 1, seq });
    expect(JSON.stringify(news).length).toBeLessThan(64_000);
    expect(replayer.replay(news.entries, [], news).ok).toBe(true);
    seq += news.entries.length;
    chunks += 1;
  }
  expect(chunks).toBeGreaterThan(1);
  expect(replayer.session.hash()).toBe(desk.session.hash());
});

it('a browser that takes over a seat does not repeat a fault when instructor commands arrive after the log', () => {
  const orders = [instructorCommand(1, { do: powerFault })];
  const { session } = playAtDesk(orders).desk;
  const log = session.log();
  const desk = new Desk(session, { orders: [], have: 0, restarts: 0 }, () => {}, Date.now);
  desk.timed.advanceTo(ms(601_000));
  desk.receiveCommands({ t: 'orders', after: 0, upTo: 1, orders });
  expect(session.log()).toEqual(log);
});
