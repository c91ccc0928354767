import type { Command, Design } from '#domain';
import { createSession, listReferenceDesigns, type Session } from '#session';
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

/** Returns the design that one of the small challenge's faulty runs loads. */
export function getNamedFaultyDesign(id: string): Design {
  const { script = [] } = getBuiltInLevel(SMALL_CHALLENGE).blunders.find((run) => run.id === id) ?? {};
  const [design] = script.flatMap(({ command }) => (command.type === 'loadDesign' ? command.design : []));
  if (design === undefined) throw new Error(`No faulty design has the ID ${id}`);
  return design;
}

/** Returns a run in which each design was tested in turn. */
export function testDesigns(designs: readonly Design[], id = SMALL_CHALLENGE): Session {
  const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
  for (const design of designs)
    for (const command of [loadDesign(design), TEST_DESIGN]) session.submit(command);
  return session;
}
