import { expect, test } from 'vitest';
import { powerShell } from '#prompt';
import { createTerminal } from '../../../../src/consoles/command-prompt/terminal.ts';
import { TerminalController } from '../../../../src/consoles/command-prompt/terminal-controller.ts';
import { startVariant } from '../../../support/level-variants.ts';
import { startPacedRun } from '../../../support/paced-run.ts';

function interrupt(line: string) {
  const controller = new TerminalController(
    startVariant('70-patch-with-a-drain'),
    createTerminal('NODE1', powerShell),
  );
  controller.enter([line]);
  controller.interrupt('');
  const listOutput = () =>
    controller
      .get()
      .terminal.entries.flatMap((entry) => (entry.kind === 'output' ? entry.output : []))
      .flatMap((item) => (item.kind === 'raw' && item.text !== '^C' ? item.text : []));
  return { controller, listOutput };
}

test.each([
  'Start-Sleep 600',
  'Read-Host Continue',
  'Move-ClusterGroup FS1',
  'icm NODE1, NODE2 { sleep 600 }',
])('Ctrl+C during %s runs finally, but neither catch nor the rest of the script', (wait) => {
  const { controller, listOutput } =
    interrupt(`try { $null = Suspend-ClusterNode NODE1; ${wait}; Write-Host rest }
      catch { Write-Host caught } finally { 'discarded'; Write-Host (Resume-ClusterNode NODE1).State }; Write-Host after`);
  expect(listOutput()).toEqual(['Up']);
  expect(controller.get().waiting).toBeNull();
});

test('Ctrl+C runs the finally block on each remote computer', () => {
  const { listOutput } = interrupt(
    'icm NODE1, NODE2 { try { sleep 600 } finally { Write-Host $env:COMPUTERNAME } }',
  );
  expect(listOutput()).toEqual(['NODE1', 'NODE2']);
});

test('a second Ctrl+C ends a finally block that waits', () => {
  const { controller, listOutput } = interrupt(
    'try { try { sleep 9 } finally { sleep 9; Write-Host inner } } finally { Write-Host outer }',
  );
  expect(controller.get().waiting).not.toBeNull();
  controller.interrupt('');
  expect(listOutput()).toEqual(['outer']);
});

test.each(['Start-Sleep 30; Restart-Computer NODE2 -Force', 'shutdown /r /m \\\\NODE2'])(
  'a skip does not delay the end of the wait in %s',
  (line) => {
    const { session, skip } = startPacedRun(startVariant('70-patch-with-a-drain'));
    const controller = new TerminalController(session, createTerminal('NODE1', powerShell));
    const { now } = session.frame().world;
    controller.watch();
    controller.enter([line]);
    skip();
    expect(session.log().at(-1)).toMatchObject({ at: now + 30_000, command: { type: 'restartComputer' } });
  },
);

test('Ctrl+C cancels the countdown of shutdown', () => {
  const { controller } = interrupt('shutdown /r');
  expect(controller.get().waiting).toBeNull();
  expect(JSON.stringify(controller.get().terminal.entries)).not.toContain('shutdown.restarting');
});
