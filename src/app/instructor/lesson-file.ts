import { type Order, withdrawnIn } from '#classroom';
import type { FaultKind, FaultTarget } from '#domain';

const MS_PER_MINUTE = 60_000;

/** What was said or failed in a lesson, and at which minute. */
export type LessonStep =
  | { readonly minute: number; readonly say: string }
  | { readonly minute: number; readonly fault: FaultKind; readonly target: FaultTarget };

/** The steps of a lesson without those that were taken back: what was done at once stands at the minute of the class at which it was. */
export function stepsOf(orders: readonly Order[], created: number): readonly LessonStep[] {
  const withdrawn = withdrawnIn(orders);
  return orders.flatMap(({ n, at, given, do: command, say }): readonly LessonStep[] => {
    if (withdrawn.has(n)) return [];
    const minute = Math.max(0, Math.round(((at ?? given - created) / MS_PER_MINUTE) * 100) / 100);
    const messages = say === undefined ? [] : [{ minute, say }];
    if (command?.type !== 'injectFault') return messages;
    return [...messages, { minute, fault: command.fault, target: command.target }];
  });
}

/** The orders of a class as a lesson. JSON is YAML, so each line is a step that can be read and changed by hand. */
export function lessonOf(orders: readonly Order[], created: number): string {
  const lines = stepsOf(orders, created).map(
    (step) => `- ${JSON.stringify(step).replaceAll(/([,{])"(\w+)":/g, '$1 $2: ')}`,
  );
  return `# A lesson of Cluster Room: what fails and what is said, by minutes of simulated time.\n${lines.join('\n')}\n`;
}
