import { describe, expect, test } from 'vitest';
import type { Command } from '#domain';
import { buildClusterLog } from '#domain/selectors';
import { seconds } from '#kernel';
import { findLastCommand } from '../../../../src/consoles/command-prompt/last-command.ts';
import {
  createLineState,
  cycleCompletion,
  emptyLineEditorState,
  navigateHistory,
} from '../../../../src/consoles/command-prompt/line-editor.ts';
import {
  cancelInputLine,
  completePendingCommand,
  createTerminal,
  interruptWait,
  isWaitOver,
  runTerminalLines,
  type SimCommandTarget,
} from '../../../../src/consoles/command-prompt/terminal.ts';
import { formatClusterLogLine } from '../../../../src/consoles/shared/cluster-log-line.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';

/** Returns a prompt session for a fully configured cluster and records the submitted commands. */
function createPromptFixture() {
  const run = createClusterRun();
  const submitted: Command[] = [];
  const session: SimCommandTarget = {
    frame: () => ({ world: run.world, events: [], jump: false }),
    submit: (command) => {
      submitted.push(command);
      return run.try(command);
    },
  };
  return { run, session, given: submitted };
}

describe('Command Prompt window', () => {
  test('runs commands and records the history and exit code', () => {
    const { session, given: submitted } = createPromptFixture();
    const { terminal } = runTerminalLines(session, createTerminal('NODE1'), [
      'cluster group Nobody',
      'ver',
      'ver',
      '',
    ]);
    expect(terminal.history).toEqual(['cluster group Nobody', 'ver']);
    expect(terminal.entries.map(({ kind }) => kind)).toEqual([
      'greeting',
      'typed',
      'output',
      'typed',
      'output',
      'typed',
      'output',
      'typed',
    ]);
    expect(
      runTerminalLines(session, createTerminal('NODE1'), ['cluster group Nobody']).terminal.place.errorLevel,
    ).toBe(5013);
    expect(submitted).toEqual([]);
  });

  test('prints cluster.log in the same format as the log viewer (Q-12)', () => {
    const { run, session } = createPromptFixture();
    const { terminal } = runTerminalLines(session, createTerminal('NODE1'), [
      'type %windir%\\cluster\\cluster.log',
    ]);
    const last = terminal.entries.at(-1);
    const expected = buildClusterLog(run.world, 'NODE1').lines.map((line) =>
      formatClusterLogLine(line, run.world.startsAtMs),
    );
    expect(last).toMatchObject({ kind: 'output', output: [{ kind: 'raw', text: expected.join('\n') }] });
  });

  test('continues a chain after a wait, and then runs the queued lines', () => {
    const { run, session } = createPromptFixture();
    const lines = ['cluster group EVS1 /moveto:NODE2 /wait && eventvwr || cluadmin', 'services'];
    const { terminal, waiting } = runTerminalLines(session, createTerminal('NODE1'), lines);
    if (waiting === null) throw new Error('The move did not wait.');
    expect(terminal.startedConsoles).toEqual([]);
    while (!isWaitOver(waiting, run.world)) run.wait(seconds(5));
    const done = completePendingCommand(session, terminal, waiting);
    expect(done.terminal.startedConsoles).toEqual(['event-viewer', 'services']);
  });

  test('waits for a move to finish before running the remaining pasted lines', () => {
    const { run, session, given: submitted } = createPromptFixture();
    const turn = runTerminalLines(session, createTerminal('NODE1'), [
      'cluster group EVS1 /moveto:NODE2 /wait',
      'hostname',
    ]);
    expect(submitted).toHaveLength(1);
    expect(turn.waiting?.rest).toEqual(['hostname']);
    while (turn.waiting !== null && !isWaitOver(turn.waiting, run.world)) run.wait(seconds(1));
    if (turn.waiting === null) throw new Error('Expected the command to wait.');
    const after = completePendingCommand(session, turn.terminal, turn.waiting);
    expect(after.waiting).toBeNull();
    expect(after.terminal.history.at(-1)).toBe('hostname');
  });

  test('does not wait longer than 20 s for a move without /wait (C-8)', () => {
    const { run, session } = createPromptFixture();
    const { waiting } = runTerminalLines(session, createTerminal('NODE1'), [
      'cluster group EVS1 /moveto:NODE2',
    ]);
    if (waiting === null) throw new Error('Expected the command to wait.');
    expect(waiting.untilMs).toBe(run.world.now + seconds(20));
    run.wait(seconds(20));
    expect(isWaitOver(waiting, run.world)).toBe(true);
  });

  test.each([
    ['Ctrl+C', null, -1000],
    ['a group move', { type: 'moveGroup', group: 'EVS1', to: 'NODE2' }, -1022],
  ] as const)('reports that %s has ended eseutil (D-83)', (_, command, errorLevel) => {
    const { run, session } = createPromptFixture();
    run.do({ type: 'injectFault', fault: 'storeDamaged', target: { kind: 'evs', evs: 'EVS1' } });
    const { terminal, waiting } = runTerminalLines(session, createTerminal('NODE1'), [
      'eseutil /k S:\\Exchsrvr\\MDBDATA\\priv1.edb',
    ]);
    if (waiting === null) throw new Error('Expected the command to wait.');
    if (command !== null) run.do(command);
    run.wait(seconds(300));
    expect(isWaitOver(waiting, run.world)).toBe(command !== null);
    const ended = (command === null ? interruptWait : completePendingCommand)(session, terminal, waiting);
    expect(ended.terminal.place.errorLevel).toBe(errorLevel);
    expect(waiting.run.waitFor?.done(run.world)).toBe(true);
  });

  test('returns to the prompt after Ctrl+C while the move continues', () => {
    const { run, session } = createPromptFixture();
    const turn = runTerminalLines(session, createTerminal('NODE1'), [
      'cluster group EVS1 /moveto:NODE2 /wait',
      'hostname',
    ]);
    if (turn.waiting === null) throw new Error('Expected the command to wait.');
    const interrupted = interruptWait(session, turn.terminal, turn.waiting);
    expect(interrupted.waiting).toBeNull();
    expect(interrupted.terminal.history).not.toContain('hostname');
    expect(isWaitOver(turn.waiting, run.world)).toBe(false);
    expect(cancelInputLine(interrupted.terminal, 'half a').entries.at(-1)).toMatchObject({
      line: 'half a^C',
    });
  });

  test('clears on cls and closes on exit', () => {
    const { session } = createPromptFixture();
    expect(runTerminalLines(session, createTerminal('NODE1'), ['ver', 'cls']).terminal.entries).toEqual([]);
    expect(runTerminalLines(session, createTerminal('NODE1'), ['exit', 'ver'])).toMatchObject({
      isOver: true,
    });
  });

  test('limits the scrollback and history', () => {
    const { session } = createPromptFixture();
    const lines = Array.from({ length: 300 }, (_, index) => `echo ${index}`);
    const { terminal } = runTerminalLines(session, createTerminal('NODE1'), lines);
    expect(terminal.entries).toHaveLength(400);
    expect(terminal.history).toHaveLength(50);
  });
});

describe('line editor', () => {
  const history = ['first', 'second'];

  test('navigates the history and restores the unfinished input', () => {
    const up = navigateHistory(createLineState('new'), history, 'up');
    expect(up.text).toBe('second');
    const top = navigateHistory(navigateHistory(up, history, 'up'), history, 'up');
    expect(top.text).toBe('first');
    const down = navigateHistory(navigateHistory(top, history, 'down'), history, 'down');
    expect(down.text).toBe('new');
    expect(navigateHistory(down, history, 'down').text).toBe('new');
    expect(navigateHistory(emptyLineEditorState, [], 'up')).toBe(emptyLineEditorState);
  });

  test('cycles through Tab completions and leaves the input unchanged if none match', () => {
    const { world } = createClusterRun();
    const once = cycleCompletion(createLineState('cluster node n'), world);
    const twice = cycleCompletion(once, world);
    expect([once.text, twice.text, cycleCompletion(twice, world).text]).toEqual([
      'cluster node NODE1',
      'cluster node NODE2',
      'cluster node NODE1',
    ]);
    expect(cycleCompletion(createLineState('xyz q'), world).text).toBe('xyz q');
  });
});

test('the evidence from an interactive program is the whole conversation', () => {
  const { session } = createPromptFixture();
  const pinned = (...lines: readonly string[]) =>
    findLastCommand(runTerminalLines(session, createTerminal('NODE1'), lines).terminal);
  const command = pinned('hostname', 'telnet evs1 80', 'GET /exchange');
  expect(command?.id).toMatch(/^telnet\.\d+$/);
  expect(command?.entries.flatMap((entry) => (entry.kind === 'typed' ? entry.line : []))).toEqual([
    'telnet evs1 80',
    'GET /exchange',
  ]);
  expect([pinned(), pinned('nonsense'), pinned('hostname', 'rem')]).toEqual([null, null, null]);
});
