import type { AnswerFile, World } from '#domain';
import { findNodeByName, sameName } from '#domain/selectors';
import { resolveWindowsPath } from '../files/paths.ts';
import { canReachServer } from '../network/hosts.ts';
import type { ShellState } from '../prompt-types.ts';

/**
 * Finds a Setup answer file at a local path or on a reachable server's `\\server\c$` administrative share.
 */
export function findAnswerFile(world: World, at: ShellState, typed: string): AnswerFile | undefined {
  const [, server, rest] = /^\\\\([^\\]+)\\c\$\\(.+)$/i.exec(typed) ?? [];
  const from = findNodeByName(world, at.node);
  const holder = server === undefined ? from : findNodeByName(world, server);
  if (from === undefined || holder === undefined) return undefined;
  if (holder.id !== from.id && !canReachServer(world, from, holder)) return undefined;
  const path = rest === undefined ? resolveWindowsPath(at, typed) : `C:\\${rest}`;
  return holder.answerFiles?.find(({ file }) => sameName(file, path));
}

/** Formats an answer file as Exchange Setup would write it. */
export function formatAnswerFile({ components, path }: AnswerFile): readonly string[] {
  const action = (component: AnswerFile['components'][number]): string =>
    components.includes(component) ? 'Install' : 'None';
  return [
    '[Setup]',
    `InstallPath=${path}`,
    '[Components]',
    `Messaging=${action('messaging')}`,
    `SystemManagement=${action('systemManagement')}`,
  ];
}
