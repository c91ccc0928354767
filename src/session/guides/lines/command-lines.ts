import type { Command, CommandType, World } from '#domain';
import { getGenerationRules } from '#domain/selectors';
import { clusterExeTool } from './cluster-exe.ts';
import { clusterExeLines } from './cluster-exe-lines.ts';
import { cmdletLines } from './cmdlet-lines.ts';
import { cmdletTool } from './cmdlets.ts';
import { directoryLines } from './directory-lines.ts';
import { exchangeLines } from './exchange-lines.ts';
import { groupLines } from './group-lines.ts';
import { type Lines, type LineTable, NO_LINES } from './line.ts';
import { cmd, programInPowerShell } from './quoting.ts';
import { resourceLines } from './resource-lines.ts';
import { selectNode } from './select-node.ts';
import { server2003Lines } from './server-2003-lines.ts';
import { windowsLines } from './windows-lines.ts';

/** The lines that issue a command, in order, and the server on which to type them. */
export interface CommandLines {
  readonly shell: 'cmd' | 'powershell';
  readonly node: string;
  readonly lines: readonly string[];
}

export const getShell = (world: World): CommandLines['shell'] =>
  getGenerationRules(world).shell === 'powershell' ? 'powershell' : 'cmd';

type Formatter<Context = void> = (command: Command, world: World, context: Context) => Lines;

/** Gives the functions of some tables the tool or the quoting with which they write their lines. */
const bind = <Context>(context: Context, ...tables: readonly LineTable<Context>[]) =>
  tables
    .flatMap((table) => Object.entries(table) as [CommandType, Formatter<Context>][])
    .map(([type, format]): [CommandType, Formatter] => [
      type,
      (command, world) => format(command, world, context),
    ]);

export const formattersByShell: Readonly<Record<CommandLines['shell'], ReadonlyMap<CommandType, Formatter>>> =
  {
    cmd: new Map([
      ...bind(clusterExeTool, groupLines, resourceLines),
      ...bind(cmd, directoryLines, windowsLines),
      ...bind(undefined, clusterExeLines, server2003Lines, exchangeLines),
    ]),
    powershell: new Map([
      ...bind(cmdletTool, groupLines, resourceLines),
      ...bind(programInPowerShell, directoryLines, windowsLines),
      ...bind(undefined, cmdletLines),
    ]),
  };

/**
 * Returns the lines for the real programs, which the simulated shell also accepts. `world` is the state just before
 * the command. Returns null if the lines could do only a part of the command, or if it changes no property.
 */
export function findCommandLines(world: World, command: Command): CommandLines | null {
  const shell = getShell(world);
  const all = formattersByShell[shell].get(command.type)?.(command, world) ?? NO_LINES;
  const lines = all.filter((line) => typeof line === 'string');
  if (all.includes(null) || lines.length === 0) return null;
  const node = selectNode(world, command);
  return node === '' ? null : { shell, node, lines };
}
