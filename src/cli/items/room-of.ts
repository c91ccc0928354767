import type { Item } from '#exam';
import type { GivenRoom } from '#scenarios';

/**
 * Returns a question's simulator setup. The cast is safe because answer key validation checks the same steps.
 */
export function roomOf({ given, steps = [], goal = [], options }: Item): GivenRoom {
  const deeds = options.flatMap((option) => (option.do === undefined ? [] : [[option.id, option.do]]));
  const checks = [...goal, ...options.flatMap(({ holds = [] }) => holds)];
  return { given, steps, deeds: Object.fromEntries(deeds), checks } as unknown as GivenRoom;
}
