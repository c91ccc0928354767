import type { Command, CommandResult, JobId, World } from '#domain';
import { findNodeByName, listClusterNodes, rows } from '#domain/selectors';
import { t } from '#i18n';
import { powerShell, renderOutput } from '#prompt';
import { canManageNode, findCommandLines, findManagedNode, type Session } from '#session';
import { promptTranslator } from '../../command-prompt/prompt-reader.ts';
import { createTerminal } from '../../command-prompt/terminal.ts';
import { TerminalController } from '../../command-prompt/terminal-controller.ts';
import { getBlockedReason } from '../../shared/submission.ts';
import type { CommandRunner } from '../../shared/use-commands.tsx';
import type { Task } from './task.ts';

/** The latest action, as the PowerShell that does the same. */
export interface Activity {
  /** The server on which to type the line. */
  readonly node: string;
  /** Null if PowerShell cannot do the same. */
  readonly line: string | null;
  readonly job?: JobId | undefined;
  readonly isRunning?: boolean;
  /** What a script has printed as an error. */
  readonly errors?: readonly string[];
}

const findScriptNode = (world: World, { nodes = [] }: Task): string | undefined =>
  nodes[0] ??
  (findManagedNode(world) ?? listClusterNodes(world).find((one) => canManageNode(world, one)))?.name;

/** Returns why a task cannot run, or an empty string if it can. */
export function findObstacle(world: World, task: Task, commands: CommandRunner): string {
  const unreachable = task.nodes?.find((name) => {
    const node = findNodeByName(world, name);
    return node !== undefined && !canManageNode(world, node);
  });
  if (unreachable !== undefined) return t('consoles-failover:problem.unreachable', { node: unreachable });
  if (task.script === null) return t('consoles-failover:problem.characters');
  if (task.script !== undefined && findScriptNode(world, task) === undefined)
    return t('consoles-failover:problem.noNode');
  return getBlockedReason({ commands, changes: task.commands });
}

/** Runs a script in a shell of its own. It continues if the console is closed, as a cluster operation would. */
function runScript(session: Session, node: string, line: string, report: (activity: Activity) => void): void {
  const shell = new TerminalController(session, createTerminal(node, powerShell));
  report({ node, line, isRunning: true });
  const stopWatching = shell.watch();
  shell.subscribe(() => {
    const { terminal, waiting } = shell.get();
    if (waiting !== null) return;
    stopWatching();
    const errors = terminal.entries
      .flatMap((entry) => (entry.kind === 'output' ? entry.output : []))
      .filter((item) => 'tone' in item && item.tone === 'error');
    report({ node, line, errors: renderOutput(errors, promptTranslator) });
  });
  shell.enter([`$ErrorActionPreference = 'Stop'; ${line}`]);
}

/** Submits the console's commands and tasks, and reports each as PowerShell. */
export interface TaskRunner extends CommandRunner {
  /** Returns whether the task has started. */
  readonly run: (task: Task) => boolean;
}

export function createTaskRunner(
  session: Session,
  commands: CommandRunner,
  report: (activity: Activity) => void,
): TaskRunner {
  /** The lines of the commands that one click has submitted so far. */
  let lines: readonly (string | null)[] = [];
  const withLine =
    (submit: CommandRunner['submit']) =>
    (command: Command): CommandResult => {
      const before = session.frame().world;
      const typed = findCommandLines(before, command);
      const result = submit(command);
      if (!result.ok) return result;
      if (lines.length === 0) queueMicrotask(() => (lines = []));
      lines = [...lines, ...(typed?.lines ?? [null])];
      const job = rows(session.frame().world, 'job').findLast(({ id }) => !(id in before.entities.job))?.id;
      report({ node: typed?.node ?? '', line: lines.includes(null) ? null : lines.join('; '), job });
      return result;
    };
  const submitAndWarn = withLine(commands.submitAndWarn);
  return {
    query: commands.query,
    submit: withLine(commands.submit),
    submitAndWarn,
    run(task) {
      if (task.script === undefined) return task.commands.every((command) => submitAndWarn(command).ok);
      const node = findScriptNode(session.frame().world, task);
      if (node === undefined || task.script === null) return false;
      runScript(session, node, task.script, report);
      return true;
    },
  };
}

export const isActivityRunning = (world: World, { isRunning, job }: Activity): boolean =>
  isRunning === true || (job !== undefined && world.entities.job[job]?.state === 'running');
