import { describe, expect, test } from 'vitest';
import { minutes, ms } from '#kernel';
import { createSession, runScript, type Session } from '#session';
import { inSight, type PagerMessage } from '../../../src/app/pager/pager-cards.ts';
import { type Moment, momentIn } from '../../../src/app/play/moments/moments.ts';
import { loadLevel } from '../../../src/cli/load-level.ts';

/** The moments of a run: those of the solution, and whatever else is done meanwhile. */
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

describe('moments', () => {
  test('are the first mail and the failover that held', () => {
    const [mail, held, ...more] = momentsOf('04-first-virtual-server');
    expect(mail).toMatchObject({ kind: 'firstMail', evs: 'EVS1' });
    expect(held).toEqual({ kind: 'held', hit: 'NODE1', taker: 'NODE2' });
    expect(more).toEqual([]);
  });

  test('are none where somebody had to help', () => {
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

describe('the pager', () => {
  const message = (id: string, isOutage: boolean): PagerMessage => ({
    id,
    isOutage,
    at: ms(0),
    title: id,
    body: '',
    tone: 'alarm',
  });
  const messages = [message('people', true), message('cable', false), message('node', false)];

  test('puts people without mail above a silent cable, and the newest first once they have it', () => {
    expect(inSight(messages, true).map(({ id }) => id)).toEqual(['people', 'node', 'cable']);
    expect(inSight(messages, false).map(({ id }) => id)).toEqual(['node', 'cable', 'people']);
  });
});
