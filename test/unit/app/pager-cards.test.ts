import { describe, expect, it } from 'vitest';
import type { DomainEvent } from '#domain';
import { runEvents } from '#domain/selectors';
import type { Translate } from '#i18n';
import { english } from '#i18n/english';
import { minutes } from '#kernel';
import { createSession, runScript } from '#session';
import { createPager, pagerMessages, type Voices } from '../../../src/app/pager/pager-cards.ts';
import { levelCalled } from '../../levels/support.ts';
import { builtRun } from '../../support/building.ts';
import type { Run } from '../../support/run.ts';

const keys: Translate = (key, { network }) => `${key} ${network}`;

/** What the pager says since an instant about the private network, by the keys of its titles. */
const titles = (run: Run, since: number) =>
  pagerMessages(run.world, keys)
    .filter(({ at, title }) => at >= since && title.endsWith(' Private'))
    .map(({ title }) => title.split(/[:. ]/).slice(2, -2).join('.'));

describe('the pager tells of a network', () => {
  it('once that it is silent, and once that it is heard again', () => {
    const run = builtRun();
    const since = run.world.now;
    run.do({ type: 'disconnectCable', port: 'NODE1/nic2' });
    run.wait(minutes(1));
    expect(titles(run, since)).toEqual(['network.down']);
    run.do({ type: 'connectCable', cableKind: 'crossover', from: 'NODE1/nic2', to: 'NODE2/nic2' });
    run.wait(minutes(1));
    expect(titles(run, since)).toEqual(['network.down', 'networkHeard']);
  });

  it('only when two nodes are on it again, not when one alone has a link', () => {
    const run = builtRun();
    const since = run.world.now;
    run.do({ type: 'holdPowerButton', device: 'NODE2' });
    run.wait(minutes(1));
    run.do({ type: 'pressPowerButton', device: 'NODE2' });
    run.wait(minutes(1));
    expect(titles(run, since)).toEqual(['network.down']);
    run.wait(minutes(3));
    expect(titles(run, since)).toEqual(['network.down', 'networkHeard']);
  });
});

describe('the pager tells of work', () => {
  it('and names the disk, since two can be formatted at once', () => {
    const done = pagerMessages(builtRun().world, english).map(({ title }) => title);
    expect(done).toContain('Formatting disk 1 (Q:) on NODE1 is done');
    expect(done).toContain('Formatting disk 2 (S:) on NODE1 is done');
  });

  it('by its kind alone where the work itself is not known', () => {
    const event = {
      id: 1,
      at: 0,
      type: 'job.finished',
      data: { job: 'job:1', jobKind: 'formatVolume', node: 'N' },
    };
    const world = {
      events: [event as unknown as DomainEvent],
      now: builtRun().world.now,
      entities: { job: {} },
    };
    expect(pagerMessages(world, english)[0]?.title).toBe('Formatting on N is done');
  });
});

describe('a pager', () => {
  it('puts each message into words once, and gives the same list until something else rings', () => {
    const run = builtRun();
    const asked: string[] = [];
    const pager = createPager((key, params) => {
      asked.push(key);
      return english(key, params);
    });
    const before = pager(run.world);
    expect(before).toEqual(pagerMessages(run.world, english));
    asked.length = 0;
    run.wait(minutes(1));
    expect(pager(run.world)).toBe(before);
    expect(asked).toEqual([]);
    run.do({ type: 'disconnectCable', port: 'NODE1/nic2' });
    run.wait(minutes(1));
    const after = pager(run.world);
    expect(after).toEqual(pagerMessages(run.world, english));
    expect(after.slice(0, before.length)).toEqual(before);
    expect(asked.filter((key) => key.endsWith('.title'))).toHaveLength(after.length - before.length);
  });

  it('says once that a group does not come up, however often the cluster gives it up in that instant', () => {
    const session = createSession({ level: levelCalled('27-not-arrived'), seed: 7301 });
    session.submit({ type: 'onlineGroup', group: 'EVS1' });
    session.advanceTo(minutes(1));
    const { world } = session.frame();
    const failed = runEvents(world.events).filter(({ type }) => type === 'group.failed');
    const told = pagerMessages(world, english).filter(({ title }) => title === 'EVS1 does not come up');
    expect(new Set(failed.map(({ at }) => at)).size).toBe(1);
    expect(failed.length).toBeGreaterThan(1);
    expect(told).toHaveLength(1);
  });

  it('is not misled by another run with the same numbers of events', () => {
    const pager = createPager(english);
    const [one, other] = [builtRun(), builtRun()];
    one.do({ type: 'holdPowerButton', device: 'NODE1' });
    other.do({ type: 'holdPowerButton', device: 'NODE2' });
    for (const run of [one, other, one]) {
      run.wait(minutes(3));
      expect(pager(run.world)).toEqual(pagerMessages(run.world, english));
    }
  });
});

describe('the pager has tickets', () => {
  it('of what people noticed of a fault, a minute later, in their words', () => {
    const session = createSession({ level: levelCalled('26-another-colleague'), seed: 2 });
    runScript(session, session.level.reference, session.level.setup.deadlineMs);
    const { tickets = {} } = session.level.texts['en'] ?? {};
    const { world } = session.frame();
    const struck = world.events.find(({ type }) => type === 'fault.struck');
    const told = pagerMessages(world, english, { tickets }).filter(
      ({ title }) => title === tickets['failure']?.from,
    );
    expect(told.map(({ at, body }) => [at, body])).toEqual([
      [(struck?.at ?? 0) + minutes(1), tickets['power']?.says],
    ]);
    expect(pagerMessages(world, english).filter(({ title }) => title === told[0]?.title)).toEqual([]);
  });
});

describe('the pager on call', () => {
  const session = createSession({ level: levelCalled('36-fifteen-minutes'), seed: 3 });
  runScript(session, [], minutes(15));
  const { world } = session.frame();
  const said = (voices: Voices) =>
    pagerMessages(world, english, voices)
      .map(({ body }) => body)
      .join();

  it('has a manager who asks during an outage and after it', () => {
    expect(said({ hasManager: true })).toMatch(/whatWasThat.*howLong/);
    expect(said({})).not.toMatch(/whatWasThat|howLong/);
  });

  it('tells of a missing spare only where the monitoring knows everything', () => {
    expect(said({})).toContain('There is no spare');
    expect(said({ monitoring: 'alarms' })).not.toContain('There is no spare');
  });
});

it('nobody rings about hours without mail that GOexchange takes (GX-24)', () => {
  const session = createSession({ level: levelCalled('39-one-licence'), seed: 1 });
  runScript(session, session.level.reference, session.level.setup.deadlineMs);
  const { world } = session.frame();
  expect(world.events.some(({ type, data }) => type === 'users.restored' && data.minutes > 60)).toBe(true);
  expect(pagerMessages(world, keys).filter(({ id }) => id.endsWith('waiting30'))).toEqual([]);
});
