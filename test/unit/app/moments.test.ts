import { describe, expect, test } from 'vitest';
import { minutes, ms } from '#kernel';
import { createSession, runScript, type Session } from '#session';
import { inSight, type PagerMessage } from '../../../src/app/pager/pager-cards.ts';
import { type Moment, momentIn } from '../../../src/app/play/moments/moments.ts';
import { loadLevel } from '../../../src/cli/load-level.ts';

/** Calls `prepare`, plays the reference solution and returns the milestones reached. */
function momentsOf(levelId: string, meanwhile: (session: Session) => void = () => {}): readonly Moment[] {
  const level = loadLevel(levelId);
  if (!level.ok) throw new Error(`${levelId} cannot be loaded`);
  const session = createSession({ level: level.value, seed: 1 });
  const found: Moment[] = [];
  session.subscribe(({ world, events }) => {
    const moment = momentIn(world, events);
    if (moment !== null) found.push(moment);
  });
  meanwhile(session);
  runScript(session, level.value.reference, ms(minutes(480)));
  return found;
}

describe('milestones', () => {
  test('include the first mailbox access and a successful failover', () => {
    const [mail, held, ...more] = momentsOf('04-first-virtual-server');
    expect(mail).toMatchObject({ kind: 'firstMail', evs: 'EVS1' });
    expect(held).toEqual({ kind: 'held', hit: 'NODE1', taker: 'NODE2' });
    expect(more).toEqual([]);
  });

  test('exclude a failover in which the trainee intervened', () => {
    const helps = (session: Session) => {
      session.submit({ type: 'setNetworkProperties', network: 'Public', role: 'all' });
      session.subscribe(({ world, events }) => {
        const struck = events.some((event) => event.type === 'users.lost');
        if (struck && world.goal.outcome === 'running')
          session.submit({ type: 'createGroup', group: 'HELP', description: '', preferredOwners: [] });
      });
    };
    expect(momentsOf('03-one-road-too-few', helps).filter(({ kind }) => kind === 'held')).toEqual([]);
  });
});

describe('pager', () => {
  const message = (id: string, isOutage: boolean): PagerMessage => ({
    id,
    isOutage,
    at: ms(0),
    title: id,
    body: '',
    tone: 'alarm',
  });
  const messages = [message('people', true), message('cable', false), message('node', false)];

  test('lists an outage first while it lasts, and otherwise lists the newest message first', () => {
    expect(inSight(messages, true).map(({ id }) => id)).toEqual(['people', 'node', 'cable']);
    expect(inSight(messages, false).map(({ id }) => id)).toEqual(['node', 'cable', 'people']);
  });
});
