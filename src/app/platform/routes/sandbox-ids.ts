/** The sandbox templates in display order. Their IDs appear in URLs and saves, so they must not change. */
export const sandboxTemplateIds = [
  'active-passive',
  'active-active',
  'n-plus-one',
  'eight-nodes',
  'majority-node-set',
  'nlb',
  'backups',
  'empty-racks',
  'file-server',
  'file-servers',
  'cloud-witness',
] as const;

export type SandboxTemplateId = (typeof sandboxTemplateIds)[number];

/** The design that was last opened from a design challenge. Its level exists only in its saved run. */
export const CHALLENGE_DESIGN = 'challenge';

/** What the sandbox starts with: a template, or the design from a challenge. */
export type SandboxId = SandboxTemplateId | typeof CHALLENGE_DESIGN;

export const sandboxIds: readonly SandboxId[] = [...sandboxTemplateIds, CHALLENGE_DESIGN];

const LEVEL_ID_PREFIX = 'sandbox.';

/** Returns the level ID under which a sandbox's runs are saved. */
export const toSandboxLevelId = (id: SandboxId): string => LEVEL_ID_PREFIX + id;

/** Whether a run belongs to the sandbox, even if this release does not include its template. */
export const isSandboxLevelId = (levelId: string): boolean => levelId.startsWith(LEVEL_ID_PREFIX);

/** Returns the sandbox that a level ID refers to, or null for any other level. */
export function findSandboxId(levelId: string): SandboxId | null {
  return sandboxIds.find((id) => toSandboxLevelId(id) === levelId) ?? null;
}
