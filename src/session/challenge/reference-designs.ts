import type { Design } from '#domain';
import type { CompiledLevel } from '#levels';

/** A design that earns gold. The reference solution's has the ID `solution`. */
export interface ReferenceDesign {
  readonly id: string;
  readonly design: Design;
}

/**
 * Lists the designs that a challenge's reference solution and its alternatives load, including the records.
 */
export function listKnownDesigns({
  reference,
  alternatives = [],
}: CompiledLevel): readonly ReferenceDesign[] {
  return [{ id: 'solution', script: reference }, ...alternatives].flatMap(({ id, script }) =>
    script
      .flatMap(({ command }) => (command.type === 'loadDesign' ? { id, design: command.design } : []))
      .slice(-1),
  );
}

/** Lists the known designs that can be opened, printed or put into production. */
export const listReferenceDesigns = (level: CompiledLevel): readonly ReferenceDesign[] =>
  listKnownDesigns({ ...level, alternatives: level.alternatives?.filter((one) => !one.isRecord) ?? [] });
