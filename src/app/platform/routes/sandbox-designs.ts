/** The sandbox designs in display order. Their IDs appear in URLs and saves, so they must not change. */
export const designIds = [
  'active-passive',
  'active-active',
  'n-plus-one',
  'eight-nodes',
  'majority-node-set',
  'nlb',
  'backups',
  'empty-racks',
] as const;

export type DesignId = (typeof designIds)[number];

/** The design that was last opened from a design challenge. Its level exists only in its saved run. */
export const CHALLENGE_DESIGN = 'challenge';

export type SandboxId = DesignId | typeof CHALLENGE_DESIGN;

export const sandboxIds: readonly SandboxId[] = [...designIds, CHALLENGE_DESIGN];

const LEVEL_ID_PREFIX = 'sandbox.';

/** Returns the level ID under which a design's runs are saved. */
export const toSandboxLevelId = (design: SandboxId): string => LEVEL_ID_PREFIX + design;

/** Whether a run belongs to the sandbox, even if this release does not include its design. */
export const isSandboxLevelId = (levelId: string): boolean => levelId.startsWith(LEVEL_ID_PREFIX);

/** Returns the design that a level ID refers to, or null for any other level. */
export function findDesignByLevelId(levelId: string): SandboxId | null {
  return sandboxIds.find((design) => toSandboxLevelId(design) === levelId) ?? null;
}
