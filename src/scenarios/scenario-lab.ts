import type { WorldSetup } from '#domain';
import type { ScriptTarget } from '#session';
import type { LabInventory } from './lab-setup.ts';

/** A simulated environment in a scenario's initial state, at time 0. */
export interface ScenarioLab {
  readonly stage: ScriptTarget;
  readonly plan: LabInventory;
  /** The hardware setup, before any commands were run. */
  readonly setup: WorldSetup;
}
