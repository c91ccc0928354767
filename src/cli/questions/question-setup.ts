import type { QuestionDefinition } from '#exam';
import type { LabDefinition } from '#scenarios';

/**
 * Returns a question's simulator setup. The cast is safe because answer key validation checks the same steps.
 */
export function toQuestionSetup({
  given,
  steps = [],
  goal = [],
  options,
}: QuestionDefinition): LabDefinition {
  const actions = options.flatMap((option) => (option.do === undefined ? [] : [[option.id, option.do]]));
  const checks = [...goal, ...options.flatMap(({ holds = [] }) => holds)];
  return { given, steps, deeds: Object.fromEntries(actions), checks } as unknown as LabDefinition;
}
