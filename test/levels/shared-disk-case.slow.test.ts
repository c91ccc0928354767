import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { runScript, type Session } from '#session';
import { startVariant } from '../support/level-variants.ts';

const LEVEL = '48-shared-disk';
const OLD_SIGNATURE: Command = { type: 'writeDiskSignature', node: 'NODE1', disk: 2, signature: '434B9D3F' };

/** Plays the reference solution with each command replaced by the result of `change`, or left out for null. */
function play(variant: string, change: (command: Command) => Command | null): Session {
  const session = startVariant(LEVEL, variant);
  const steps = session.level.reference.flatMap((step) => {
    const command = change(step.command);
    return command === null ? [] : { ...step, command };
  });
  expect(runScript(session, steps, session.level.setup.deadlineMs + 1).refused).toEqual([]);
  return session;
}

describe('the other repairs in level 48', () => {
  it('awards gold for giving the new LUN the old signature instead of a new resource (H-31)', () => {
    const session = play('destroyed', (command) => {
      if (command.type === 'createResource') return OLD_SIGNATURE;
      return ['replaceDiskResource', 'deleteResource'].includes(command.type) ? null : command;
    });
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold', unfixedCauses: [] });
  });

  it('withholds gold if the public folder store is not restored', () => {
    const session = play('destroyed', (command) =>
      command.type === 'restoreStore' && command.store === 'Public Folder Store (EVS1)' ? null : command,
    );
    expect(session.report()).toMatchObject({ outcome: 'won', unfixedCauses: ['destroyed'] });
    expect(session.report()?.medal).not.toBe('gold');
  });
});
