import { describeCommand } from '#content';
import type { Command, World } from '#domain';
import { t, translate } from '#i18n';
import type { Place } from './command-places.ts';
import { findCommandDevice } from './command-targets.ts';
import { findConsolePath } from './console-paths.ts';
import { summarizeLaunch } from './console-summary.ts';
import { describePlace, findConsoleNode, findPlace, isConsole, type Tools } from './find-place.ts';
import type { GuidedValue } from './guidance.ts';
import { findPowerShellStep } from './powershell-steps.ts';
import { findFolderLine, listPromptLines } from './prompt-steps.ts';
import { findTaskTexts } from './task-selectors.ts';
import { type LabeledValue, listTaskValues } from './task-values.ts';

/** The description of one command that Help proposes. */
export interface TaskText {
  readonly goal: string;
  readonly why?: string;
  /** Where and how to issue the command. Absent if the coach highlights the controls instead. */
  readonly how?: string;
  /** The values to which `how` refers. */
  readonly values?: readonly GuidedValue[];
}

/** Text-only directions for one command. Text in backticks is a line to type. */
export interface Directions {
  readonly how: string;
  readonly values: readonly LabeledValue[];
}

/** Lists the sentences that lead to a place, where the task's own directions begin. */
function listOpeningSentences(world: World, command: Command, place: Place): readonly string[] {
  if (place === 'deviceSettings')
    return [t('coach:openSettings', { device: findCommandDevice(world, command)?.name ?? '' })];
  if (!isConsole(place)) return [];
  const { what } = summarizeLaunch({ node: findConsoleNode(world, command, place), console: place });
  return place === 'cluster-administrator' ? [what, t('coach:connectIfAsked')] : [what];
}

function describeLine(line: string, index: number): string {
  const sentence = t(index === 0 ? 'coach:prompt.first' : 'coach:prompt.next', { line });
  // Unlike the other programs, `adrestore` has no switch that skips its question.
  return line.startsWith('adrestore') ? `${sentence} ${t('coach:prompt.confirm')}` : sentence;
}

/** Returns the directions for a command that has lines to type or a text of its own, and otherwise null. */
export function findWrittenDirections(world: World, command: Command, place: Place): Directions | null {
  if (place === 'powershell') {
    const step = findPowerShellStep(world, command);
    return step && { how: t('coach:runLine', { ...step }), values: [] };
  }
  const lines = place === 'command-prompt' ? listPromptLines(world, command) : [];
  if (lines.length === 0 && findConsolePath(world, command) !== null) return null;
  const how = lines.length === 0 ? findTaskTexts(world, command)?.how : lines.map(describeLine).join(' ');
  if (how === undefined) return null;
  const folderLine = findFolderLine(world, command);
  const sentences = [
    ...listOpeningSentences(world, command, place),
    ...(folderLine === null ? [] : [t('coach:prompt.folder', { line: folderLine })]),
    how,
  ];
  return { how: sentences.join(' '), values: lines.length === 0 ? listTaskValues(world, command) : [] };
}

/** Describes a command. One that Help does not propose for the built-in levels gets only its name and its place. */
export function describeTask(world: World, command: Command, tools?: Tools): TaskText {
  const texts = findTaskTexts(world, command);
  const place = findPlace(world, command, tools);
  const written = place && findWrittenDirections(world, command, place);
  const task =
    texts === null ? { goal: describeCommand(command, translate) } : { goal: texts.goal, why: texts.why };
  if (written === null)
    return texts === null || place === null ? { ...task, how: describePlace(world, command, tools) } : task;
  const values = written.values.map((one) => ({ ...one, isCurrent: false }));
  return { ...task, how: written.how, ...(values.length > 0 && { values }) };
}
