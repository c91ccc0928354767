import type { World } from '#domain';
import { buildLabFromDefinition, type LabDefinition } from '#scenarios';

/** Builds the world that a test scenario's `given` describes. */
export function buildGivenWorld(given: LabDefinition['given']): World {
  const lab = buildLabFromDefinition({ given, steps: [], deeds: {}, checks: [] });
  if (!lab.ok) throw new Error(lab.error);
  return lab.value.stage.world();
}
