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

/** A cluster that the user has described. */
export type OwnClusterId = `own-${string}`;

export const isOwnClusterId = (id: string): id is OwnClusterId => /^own-[a-z0-9-]{1,20}$/.test(id);

export type DescribedId = SandboxTemplateId | OwnClusterId;

/** What the sandbox starts with: a template, one of the user's clusters, or the design from a challenge. */
export type SandboxId = DescribedId | typeof CHALLENGE_DESIGN;

export function parseSandboxId(name: string): SandboxId | null {
  if (name === CHALLENGE_DESIGN || isOwnClusterId(name)) return name;
  return sandboxTemplateIds.find((id) => id === name) ?? null;
}

const LEVEL_ID_PREFIX = 'sandbox.';

/** Returns the level ID under which a sandbox's runs are saved. */
export const toSandboxLevelId = (id: SandboxId): string => LEVEL_ID_PREFIX + id;

/** Whether a run belongs to the sandbox, even if this release does not include its template. */
export const isSandboxLevelId = (levelId: string): boolean => levelId.startsWith(LEVEL_ID_PREFIX);

/** Returns the sandbox that a level ID refers to, or null for any other level. */
export function findSandboxId(levelId: string): SandboxId | null {
  return isSandboxLevelId(levelId) ? parseSandboxId(levelId.slice(LEVEL_ID_PREFIX.length)) : null;
}
