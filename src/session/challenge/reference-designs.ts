import type { Design } from '#domain';
import type { CompiledLevel } from '#levels';

/** A design that earns gold. The reference solution's has the ID `solution`. */
export interface ReferenceDesign {
  readonly id: string;
  readonly design: Design;
}

/** Lists the designs that a challenge's reference solution and its alternatives load. */
export function listReferenceDesigns({
  reference,
  alternatives = [],
}: CompiledLevel): readonly ReferenceDesign[] {
  return [{ id: 'solution', script: reference }, ...alternatives].flatMap(({ id, script }) =>
    script
      .flatMap(({ command }) => (command.type === 'loadDesign' ? { id, design: command.design } : []))
      .slice(-1),
  );
}
