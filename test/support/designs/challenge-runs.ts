import type { Command, Design } from '#domain';
import { listReferenceDesigns } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';

export const SMALL_CHALLENGE = '55-design-small-office';

export const TEST_DESIGN: Command = { type: 'testDesign' };
export const SUBMIT_DESIGN: Command = { type: 'submitDesign' };
export const loadDesign = (design: Design): Command => ({ type: 'loadDesign', design });

export function getGoldDesign(id = SMALL_CHALLENGE): Design {
  const [reference] = listReferenceDesigns(getBuiltInLevel(id));
  if (reference === undefined) throw new Error(`${id} has no reference design`);
  return reference.design;
}

/** Returns the design of the small challenge's first faulty run that is expected to earn this medal. */
export function getFaultyDesign(medal: 'bronze' | 'none'): Design {
  const run = getBuiltInLevel(SMALL_CHALLENGE).blunders.find(({ expect }) => expect.medal === medal);
  const command = run?.script.map((step) => step.command).findLast(({ type }) => type === 'loadDesign');
  if (command?.type !== 'loadDesign') throw new Error(`No faulty design has the medal ${medal}`);
  return command.design;
}

/** Returns a design that behaves like the original but has to be evaluated separately. */
export const varyDesign = (design: Design, index: number): Design => ({
  ...design,
  sheet: { ...design.sheet, failoverThreshold: 11 + index },
});
