import { buildLabFromDefinition } from '#scenarios';
import { DatabaseLab } from './database-lab.ts';

/** Builds a cluster of nodes A and B with EVS1 on A, in a domain with the controllers DC and DC2. */
export function buildDirectoryLab(): DatabaseLab {
  const given = { nodes: ['A', 'B'], domainControllers: 2, evs: [{ name: 'EVS1', owner: 'A' }] };
  const lab = buildLabFromDefinition({ given, steps: [], deeds: {}, checks: [] });
  if (!lab.ok) throw new Error(lab.error);
  return new DatabaseLab(lab.value.stage.world());
}
