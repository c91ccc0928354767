import { assert, expect, test } from 'vitest';
import type { World } from '#domain';
import { hours, ms } from '#kernel';
import { powerShell } from '#prompt';
import {
  completePendingCommand,
  createTerminal,
  isWaitOver,
  runTerminalLines,
  type SimCommandTarget,
} from '../../../../src/consoles/command-prompt/terminal.ts';
import { startVariant } from '../../../support/level-variants.ts';

/** Starts a command, ends its wait by changing the world, and returns the errors that it prints. */
function listErrors(levelId: string, line: string, endWait: (world: World) => World) {
  const session = startVariant(levelId);
  const { terminal, waiting } = runTerminalLines(session, createTerminal('NODE1', powerShell), [line]);
  const world = endWait(session.frame().world);
  assert(waiting !== null && isWaitOver(waiting, world));
  const ended: SimCommandTarget = {
    submit: (command) => session.submit(command),
    frame: () => ({ ...session.frame(), world }),
  };
  return completePendingCommand(ended, terminal, waiting)
    .terminal.entries.flatMap((entry) => (entry.kind === 'output' ? entry.output : []))
    .filter((item) => 'tone' in item && item.tone === 'error');
}

test.each([
  ['68-validate-and-create', 'New-Cluster FILECLUS -Node NODE1 -StaticAddress 10.1.0.30'],
  ['70-patch-with-a-drain', 'Move-ClusterGroup FS1'],
  ['70-patch-with-a-drain', 'Test-Cluster'],
  ['70-patch-with-a-drain', 'Get-ClusterGroup | Move-ClusterGroup | ft Name'],
  ['70-patch-with-a-drain', 'Stop-Cluster -Force'],
  ['70-patch-with-a-drain', 'wusa C:\\Updates\\KB5099001.msu /quiet'],
])('in %s, %s reports a timeout as an error, but not the end of the run', (levelId, line) => {
  expect(
    listErrors(levelId, line, (world) => ({ ...world, goal: { ...world.goal, outcome: 'won' } })),
  ).toEqual([]);
  expect(listErrors(levelId, line, (world) => ({ ...world, now: ms(world.now + hours(24)) }))).not.toEqual(
    [],
  );
});
