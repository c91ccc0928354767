import {
  type ClassTiming,
  getCanceledCommandNumbers,
  getCommandSimulatedTime,
  type InstructorCommand,
} from '#classroom';
import type { FaultKind, FaultTarget } from '#domain';
import { MINUTE_MS } from '#kernel';
import { CREATED_WITH } from '#version';

/** A message or fault in a lesson plan, with the minute at which it occurs. */
export type LessonStep =
  | { readonly minute: number; readonly say: string }
  | { readonly minute: number; readonly fault: FaultKind; readonly target: FaultTarget };

/**
 * Converts instructor commands to lesson steps, omitting canceled ones. An immediate command is scheduled at
 * the simulated time at which it was sent.
 */
export function commandsToLessonSteps(
  commands: readonly InstructorCommand[],
  timing: ClassTiming,
): readonly LessonStep[] {
  const withdrawn = getCanceledCommandNumbers(commands);
  return commands.flatMap((order): readonly LessonStep[] => {
    const { n, do: command, say } = order;
    if (withdrawn.has(n)) return [];
    const minute = Math.round((getCommandSimulatedTime(order, commands, timing) / MINUTE_MS) * 100) / 100;
    const messages = say === undefined ? [] : [{ minute, say }];
    if (command?.type !== 'injectFault') return messages;
    return [...messages, { minute, fault: command.fault, target: command.target }];
  });
}

/** Formats instructor commands as a YAML lesson file, with one step per line for easy editing. */
export function formatLessonFile(commands: readonly InstructorCommand[], timing: ClassTiming): string {
  const lines = commandsToLessonSteps(commands, timing).map(
    (step) => `- ${JSON.stringify(step).replaceAll(/([,{])"(\w+)":/g, '$1 $2: ')}`,
  );
  return `# ${CREATED_WITH}\n# Cluster Room lesson plan: faults and messages, scheduled in minutes of simulated time.\n${lines.join('\n')}\n`;
}
