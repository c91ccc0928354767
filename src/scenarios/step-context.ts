import type { World } from '#domain';
import type { LabInventory } from './lab-setup.ts';

/** The current world and lab plan, which are needed to convert a step to commands. */
export interface StepContext {
  readonly world: World;
  readonly plan: LabInventory;
}
