import type { Design } from '#domain';
import type { CompiledLevel } from '#levels';
import { createSession, type Session } from '#session';

/** Returns the design that one of a challenge's faulty runs loads. */
export function getFaultyDesign(level: CompiledLevel, id: string): Design {
  const { script = [] } = level.blunders.find((run) => run.id === id) ?? {};
  const [design] = script.flatMap(({ command }) => (command.type === 'loadDesign' ? command.design : []));
  if (design === undefined) throw new Error(`${level.id} has no faulty design ${id}`);
  return design;
}

/** Returns a run in which each design was tested in turn. */
export function testDesigns(level: CompiledLevel, designs: readonly Design[]): Session {
  const session = createSession({ level, seed: 1 });
  for (const design of designs) {
    session.submit({ type: 'loadDesign', design });
    session.submit({ type: 'testDesign' });
  }
  return session;
}
