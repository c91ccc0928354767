import { beforeAll, describe, expect, it, vi } from 'vitest';
import type { Command, CommandResult } from '#domain';
import { initI18n, loadTranslations } from '#i18n';
import { translateReason } from '../../../../src/consoles/shared/reason-text.ts';
import { getBlockedReason, submitChanges } from '../../../../src/consoles/shared/submission.ts';

const restart = (node: string): Command => ({ type: 'restartComputer', node });
const unknownNode = (node: string) => translateReason({ reason: 'node.unknown', params: { node } });

/** A command runner that accepts commands for NODE1 and NODE2, and rejects all others. */
function createRunner() {
  const validate = (command: Command): CommandResult => {
    const node = command.type === 'restartComputer' ? command.node : '';
    return node === 'NODE1' || node === 'NODE2'
      ? { ok: true, warnings: [] }
      : { ok: false, reason: 'node.unknown', params: { node } };
  };
  return { query: validate, submit: vi.fn(validate), submitAndWarn: vi.fn(validate) };
}

describe('validating the changes of a dialog', () => {
  beforeAll(async () => {
    await initI18n('en');
    await loadTranslations();
  });

  it('allows valid changes, and no changes', () => {
    const commands = createRunner();
    expect(getBlockedReason({ commands, changes: [restart('NODE1')] })).toBe('');
    expect(getBlockedReason({ commands, changes: [] })).toBe('');
  });

  it('reports the first rejection without submitting anything', () => {
    const commands = createRunner();
    const reason = getBlockedReason({ commands, changes: ['NODE1', 'NODE8', 'NODE9'].map(restart) });
    expect(reason).toBe(unknownNode('NODE8'));
    expect(reason).toContain('NODE8');
    expect(commands.submit).not.toHaveBeenCalled();
  });

  it("prefers the dialog's own problem to a rejection", () => {
    const submission = { commands: createRunner(), changes: [restart('NODE9')], problem: 'Type a name.' };
    expect(getBlockedReason(submission)).toBe('Type a name.');
  });

  it("reports only the dialog's own problem if the engine validates on submission", () => {
    const submission = {
      commands: createRunner(),
      changes: [restart('NODE9')],
      validation: 'onSubmit',
    } as const;
    expect(getBlockedReason(submission)).toBe('');
    expect(getBlockedReason({ ...submission, problem: 'Type a name.' })).toBe('Type a name.');
  });
});

describe('submitting the changes of a dialog', () => {
  it('submits the commands in order', () => {
    const commands = createRunner();
    const changes = ['NODE2', 'NODE1'].map(restart);
    expect(submitChanges({ commands, changes })).toBe(true);
    expect(commands.submit.mock.calls.flat()).toEqual(changes);
  });

  it('stops at the first rejection', () => {
    const commands = createRunner();
    expect(submitChanges({ commands, changes: ['NODE1', 'NODE9', 'NODE2'].map(restart) })).toBe(false);
    expect(commands.submit.mock.calls.flat()).toEqual(['NODE1', 'NODE9'].map(restart));
  });

  it('succeeds if there is nothing to save, so that OK closes the dialog', () => {
    expect(submitChanges({ commands: createRunner(), changes: [] })).toBe(true);
  });

  it('shows warnings only on request', () => {
    const commands = createRunner();
    submitChanges({ commands, changes: [restart('NODE1')] });
    submitChanges({ commands, changes: [restart('NODE2')], showsWarnings: true });
    expect(commands.submitAndWarn.mock.calls.flat()).toEqual([restart('NODE2')]);
  });
});
