// Text-only instructions for a command, from its guide.
import { describeCommand, describeTaskPart } from '#content';
import type { Command, World } from '#domain';
import { t, translate } from '#i18n';
import {
  type CommandLines,
  type CommandPlace,
  findCommandDevice,
  findCommandLines,
  findFolderLine,
  toTask,
} from '#session';
import type { ConsolePath } from './console-path-model.ts';
import { findConsolePath } from './console-paths.ts';
import { summarizeDialog, summarizeLaunch, summarizeMenu } from './console-summary.ts';
import {
  describePlace,
  findConsoleNode,
  findPlace,
  findRackSide,
  isConsole,
  type Tools,
} from './find-place.ts';
import { findRoomControl } from './room-controls.ts';
import { type LabeledValue, listTaskValues } from './task-values.ts';

/** Where and how to issue one command. Text in backticks is a line to type. */
export interface Directions {
  readonly how: string;
  readonly values: readonly LabeledValue[];
  /** Set if the coach can point at the controls instead. */
  readonly isHighlighted?: true;
}

/** Says what a command achieves and why. One that Help does not propose for the built-in levels has no reason. */
export function describeTask(
  world: World,
  command: Command,
): { readonly goal: string; readonly why?: string } {
  const say = (part: 'goal' | 'why') => describeTaskPart(toTask(world, command), part, translate);
  return say('goal') === ''
    ? { goal: describeCommand(command, translate) }
    : { goal: say('goal'), why: say('why') };
}

function describeConsolePath(path: ConsolePath): Directions {
  const { what, values = [] } = summarizeDialog(path);
  const hasDialog = path.question !== undefined || path.dialogs.some((title) => title !== '');
  const sentences = [
    summarizeLaunch(path).what,
    path.connectDialog !== undefined && t('coach:connectIfAsked'),
    path.menu !== undefined && summarizeMenu(path).what,
    values.length > 0 && what,
    hasDialog && t('coach:confirmAll'),
  ];
  const how = sentences.filter(Boolean).join(' ');
  return { how, values: values.map(({ label, value }) => ({ label, value })), isHighlighted: true };
}

/** Adds the sentences that lead to a place, where the task's own directions begin. */
function withOpening(world: World, command: Command, place: CommandPlace, how: string): string {
  const sentences = [
    place === 'deviceSettings' &&
      t('coach:openSettings', { device: findCommandDevice(world, command)?.name ?? '' }),
    isConsole(place) &&
      summarizeLaunch({ node: findConsoleNode(world, command, place), console: place }).what,
    place === 'cluster-administrator' && t('coach:connectIfAsked'),
    how,
  ];
  return sentences.filter(Boolean).join(' ');
}

function describeLine(line: string, index: number): string {
  if (line.startsWith('md ')) return t('coach:prompt.folder', { line });
  const sentence = t(index === 0 ? 'coach:prompt.first' : 'coach:prompt.next', { line });
  // Unlike the other programs, `adrestore` has no switch that skips its question.
  return line.startsWith('adrestore') ? `${sentence} ${t('coach:prompt.confirm')}` : sentence;
}

/** Joins the statements, except for `diskpart`, which reads the lines that follow it. */
export function describePowerShellLines({ node, lines }: CommandLines): string {
  const [line = '', ...others] = lines[0] === 'diskpart' ? lines : [lines.join('; ')];
  const next = others.map((one) => t('coach:prompt.next', { line: one }));
  return [t('coach:runLine', { node, line }), ...next].join(' ');
}

/** Returns null if the level offers no way to issue a command, or if Help does not propose it for any built-in level. */
export function describeDirections(world: World, command: Command, tools?: Tools): Directions | null {
  const place = findPlace(world, command, tools);
  if (place === null) return null;
  const typed = findCommandLines(world, command);
  if (place === 'powershell') return typed && { how: describePowerShellLines(typed), values: [] };
  const lines = place === 'command-prompt' ? (typed?.lines ?? []) : [];
  if (lines.length > 0)
    return { how: withOpening(world, command, place, lines.map(describeLine).join(' ')), values: [] };
  const path = findConsolePath(world, command);
  if (path !== null) return describeConsolePath(path);
  const written = describeTaskPart(toTask(world, command), 'how', translate);
  if (written !== '') {
    const line = findFolderLine(world, command);
    const how = line === null ? written : `${t('coach:prompt.folder', { line })} ${written}`;
    return { how: withOpening(world, command, place, how), values: listTaskValues(world, command) };
  }
  const action = findRoomControl(command)?.describe?.(command, world);
  if (!action) return null;
  const isOnRack = place === 'rack' || command.type === 'installPart';
  const side = isOnRack ? `${t(`coach:side.${findRackSide(world, command)}`)} ` : '';
  return { how: withOpening(world, command, place, side + action), values: [], isHighlighted: true };
}

/** Returns a command's directions or, if it has none, its place. */
export const describeAction = (world: World, command: Command, tools?: Tools): Directions =>
  describeDirections(world, command, tools) ?? { how: describePlace(world, command, tools), values: [] };
