import { type Design, readDesign } from '#domain';
import { invariant } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createSession, type Session } from '#session';
import { createDesign, type Recipe } from './design-recipe.ts';

/** A two-node cluster with nothing else redundant. */
export const plainRecipe: Recipe = {
  sites: 1,
  server: 'server-2u-pci',
  virtualServers: 1,
  passiveNodes: 1,
  owners: 'all',
  quorum: 'disk',
  lanSwitch: 'uplink-switch-16',
  lanSwitches: 1,
  publicAdapters: 1,
  controllerAdapters: 1,
  secondController: null,
  frontEnds: 0,
  fabric: null,
  storagePaths: 1,
  isMirrored: false,
  circuits: ['pdu-12'],
  feeds: 1,
};

/** Starts a challenge and loads a design. */
export function startWithDesign(level: CompiledLevel, design: Design): Session {
  const session = createSession({ level, seed: 1 });
  const result = session.submit({ type: 'loadDesign', design });
  invariant(result.ok, `the design was rejected: ${JSON.stringify(result)}`);
  return session;
}

/** Starts a challenge with a variation of the plain recipe. */
export function startWithRecipe(level: CompiledLevel, changes: Partial<Recipe> = {}): Session {
  const design = createDesign(level, { ...plainRecipe, ...changes });
  invariant(design !== null, `the recipe does not fit ${level.id}`);
  return startWithDesign(level, design);
}

export const getCurrentDesign = (session: Session): Design => readDesign(session.frame().world);
