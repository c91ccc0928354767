import type { Command, FaultId, World } from '#domain';
import { listClusterNodes, memoizeByIdentity, rows } from '#domain/selectors';

/** Placeholders for names that are unknown until a fault occurs. */
const HIT = '{hit}';
const SURVIVOR = '{survivor}';

/**
 * Replaces `{hit}` and `{survivor}` in a command. Returns it unchanged if the fault has not occurred.
 *
 * @param fault the fault that they refer to, which is the latest one by default
 */
export function resolvePlaceholders(world: World, command: Command, fault?: FaultId): Command {
  if (!hasUnresolvedPlaceholders(command)) return command;
  const hit = world.entities.fault[fault ?? findLatestFault(world) ?? 'fault:']?.hit ?? null;
  if (hit === null) return command;
  const survivor = listClusterNodes(world).find((node) => node.name !== hit)?.name ?? SURVIVOR;
  return JSON.parse(
    JSON.stringify(command).replaceAll(HIT, escapeForJson(hit)).replaceAll(SURVIVOR, escapeForJson(survivor)),
  ) as Command;
}

export const hasUnresolvedPlaceholders = memoizeByIdentity((command: Command): boolean => {
  const text = JSON.stringify(command);
  return text.includes(HIT) || text.includes(SURVIVOR);
});

export function findLatestFault(world: World): FaultId | undefined {
  let newest: { readonly at: number; readonly id: FaultId } | undefined;
  for (const { id, strikesAt, hit } of rows(world, 'fault')) {
    if (hit !== null && strikesAt !== null && strikesAt >= (newest?.at ?? 0)) newest = { at: strikesAt, id };
  }
  return newest?.id;
}

/** Escapes a name for use inside a JSON string. */
function escapeForJson(name: string): string {
  return JSON.stringify(name).slice(1, -1);
}
