import { describe, expect, test } from 'vitest';
import { minutes, ms } from '#kernel';
import { createSession, runScript, type Session } from '#session';
import type { PagerMessage } from '../../../src/app/game/pager/pager-messages.ts';
import { sortMessagesForDisplay } from '../../../src/app/game/pager/sort-messages.ts';
import { findMilestone, type Milestone } from '../../../src/app/play/room/milestones/milestones.ts';
import { loadLevel } from '../../../src/courseware/load-level.ts';
import { startVariant } from '../../support/level-variants.ts';

/** Calls `prepare`, plays the reference solution and returns the milestones reached. */
function collectMilestones(
  levelId: string,
  prepare: (session: Session) => void = () => {},
): readonly Milestone[] {
  const level = loadLevel(levelId);
  if (!level.ok) throw new Error(`${levelId} cannot be loaded`);
  const session = createSession({ level: level.value, seed: 1 });
  const found: Milestone[] = [];
  session.subscribe(({ world, events }) => {
    const milestone = findMilestone(world, events);
    if (milestone !== null) found.push(milestone);
  });
  prepare(session);
  runScript(session, level.value.reference, ms(minutes(480)));
  return found;
}

describe('milestones', () => {
  test('include the first mailbox access and a successful failover', () => {
    const [mail, failover, ...more] = collectMilestones('04-first-virtual-server');
    expect(mail).toMatchObject({ kind: 'firstMail', evs: 'EVS1' });
    expect(failover).toEqual({ kind: 'held', hit: 'NODE1', taker: 'NODE2' });
    expect(more).toEqual([]);
  });

  test('name the device whose failure nobody noticed', () => {
    expect(collectMilestones('02-two-of-everything')).toEqual([{ kind: 'unnoticed', hit: 'PDU-A' }]);
  });

  test('exclude a restart on the same node', () => {
    const session = startVariant('30-slow-to-come-back', 'service-hangs');
    const found: (Milestone | null)[] = [];
    session.subscribe(({ world, events }) => found.push(findMilestone(world, events)));
    session.advanceTo(ms(minutes(20)));
    expect(session.frame().world.goal.objectives[0]?.metAt).not.toBeNull();
    expect(found.filter((one) => one?.kind === 'held')).toEqual([]);
  });

  test('exclude a failover in which the trainee intervened', () => {
    const intervene = (session: Session) => {
      session.submit({ type: 'setNetworkProperties', network: 'Public', role: 'all' });
      session.subscribe(({ world, events }) => {
        const struck = events.some((event) => event.type === 'users.lost');
        if (struck && world.goal.outcome === 'running')
          session.submit({ type: 'createGroup', group: 'HELP', description: '', preferredOwners: [] });
      });
    };
    expect(collectMilestones('03-one-road-too-few', intervene).filter(({ kind }) => kind === 'held')).toEqual(
      [],
    );
  });
});

describe('pager', () => {
  const message = (id: string, isOutage: boolean): PagerMessage => ({
    id,
    isOutage,
    event: {
      id: 1,
      at: ms(0),
      cause: { kind: 'start' },
      type: 'risk.ended',
      subject: '',
    } as PagerMessage['event'],
    needsDecision: true,
    at: ms(0),
    title: id,
    body: '',
    tone: 'alarm',
  });
  const messages = [message('people', true), message('cable', false), message('node', false)];

  test('lists an outage first while it lasts, and otherwise lists the newest message first', () => {
    expect(sortMessagesForDisplay(messages, () => true).map(({ id }) => id)).toEqual([
      'people',
      'node',
      'cable',
    ]);
    expect(sortMessagesForDisplay(messages, () => false).map(({ id }) => id)).toEqual([
      'node',
      'cable',
      'people',
    ]);
  });

  test('keeps a question and a ticket near the top in a shift, until they are answered', () => {
    const ticket = {
      ...message('ticket', false),
      isTicket: true,
      request: { to: 'dns', question: 'status' },
    };
    const question = {
      ...message('question', false),
      isQuestion: true,
      request: { to: 'manager', question: 'estimate' },
    };
    const all = [ticket, question, ...messages.slice(1)] as PagerMessage[];
    const sort = (...answered: string[]) => {
      const updates = answered.map(
        (to) => ({ to, status: 'investigating', at: ms(1), affected: 0 }) as const,
      );
      return sortMessagesForDisplay(all, () => true, updates).map(({ id }) => id);
    };
    expect(sort()).toEqual(['question', 'node', 'ticket', 'cable']);
    expect(sort('dns', 'manager')).toEqual(['node', 'cable', 'question', 'ticket']);
  });

  test('does not hide a new overload behind an outage', () => {
    const overload = { ...message('overload', false), isUrgent: true };
    expect(sortMessagesForDisplay([...messages, overload], () => true)[0]).toBe(overload);
  });
});
