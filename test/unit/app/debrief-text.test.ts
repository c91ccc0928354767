import { describe, expect, it } from 'vitest';
import { describeCommand, describeDomainEvent } from '#content';
import { translateEnglish } from '#courseware/translate';
import type { DomainEvent } from '#domain';
import type { Translate } from '#i18n';
import { createTimelineMarks, findLatestMark } from '../../../src/app/play/debrief/timeline-model.ts';

const event = (id: number, at: number, type: string, data: object): DomainEvent =>
  ({ id, at, type, data, subject: '', severity: 'info', cause: { kind: 'timer' } }) as unknown as DomainEvent;

const failure = [
  event(1, 1000, 'fault.struck', { fault: 'f', faultKind: 'power', hit: 'NODE1' }),
  event(2, 1000, 'computer.died', { node: 'NODE1' }),
  event(3, 1000, 'node.stateChanged', { node: 'NODE1', from: 'up', to: 'stopped' }),
  event(4, 1000, 'users.lost', { evs: 'EVS1', users: 500 }),
  event(5, 8200, 'node.removed', { node: 'NODE1', on: 'NODE2' }),
  event(6, 8200, 'interface.failed', { node: 'NODE1', network: 'Public', on: 'NODE1' }),
  event(7, 8200, 'interface.failed', { node: 'NODE1', network: 'Public', on: 'NODE2' }),
];

describe('timeline marks for a failure', () => {
  it('report the fault rather than the resulting state changes', () => {
    expect(findLatestMark(createTimelineMarks(failure), 1000)?.event.id).toBe(1);
    expect(findLatestMark(createTimelineMarks(failure), 500)).toBeUndefined();
  });

  it('show an event once even if several nodes log it', () => {
    const types = createTimelineMarks(failure).map((mark) => mark.event.type);
    expect(types.filter((type) => type === 'interface.failed')).toHaveLength(1);
  });
});

describe('timeline mark tone', () => {
  const toneOf = (one: DomainEvent) =>
    createTimelineMarks([one]).map(({ lane, tone }) => `${lane} ${tone}`)[0];

  it('depends on the effect on users, not on the lane', () => {
    const users = (type: string, severity: string) =>
      ({ ...event(1, 0, type, { outcome: 'lost' }), severity }) as DomainEvent;
    expect(toneOf(users('users.lost', 'error'))).toBe('users harm');
    expect(toneOf(users('risk.began', 'warning'))).toBe('users risk');
    expect(toneOf(users('users.restored', 'info'))).toBe('users good');
    expect(toneOf(users('level.ended', 'info'))).toBe('users harm');
    expect(toneOf(event(1, 0, 'fault.healed', { hit: 'NODE1' }))).toBe('fault good');
  });

  it('does not indicate a fault for a normal startup or shutdown', () => {
    expect(toneOf(event(1, 0, 'computer.started', { node: 'NODE1' }))).toBe('cluster work');
    expect(toneOf(event(1, 0, 'computer.shutDown', { node: 'NODE1' }))).toBe('cluster work');
    expect(toneOf(event(1, 0, 'computer.died', { node: 'NODE1' }))).toBe('fault harm');
    const cause = { kind: 'command', seq: 1, actor: 'trainee:local' } as const;
    expect(toneOf({ ...event(1, 0, 'computer.died', { node: 'NODE1' }), cause })).toBe('cluster work');
  });
});

describe('command and event descriptions', () => {
  it('name the target of a command', () => {
    const plug = { type: 'connectCable', cableKind: 'lan', from: 'NODE1/nic1', to: 'LAN-SW1/1' } as const;
    expect(describeCommand(plug, translateEnglish)).toBe('Connect NIC1 of NODE1 to port 1 of LAN-SW1');
    expect(describeCommand({ type: 'moveGroup', group: 'EVS1', to: '' }, translateEnglish)).toBe(
      'Move EVS1 to another node',
    );
  });

  it('do not repeat the colon after a drive letter', () => {
    const line = (() => 'Disk Q:: Offline → Online') as unknown as Translate;
    expect(describeDomainEvent(failure[1] as DomainEvent, line)).toBe('Disk Q: Offline → Online');
  });
});
