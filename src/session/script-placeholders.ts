import type { Command, World } from '#domain';
import { listClusterNodes, rows } from '#domain/selectors';

/** Placeholders for names that are unknown until a fault occurs. */
const HIT = '{hit}';
const SURVIVOR = '{survivor}';

/** Replaces `{hit}` and `{survivor}` in a command. Returns it unchanged if no fault has occurred. */
export function resolvePlaceholders(world: World, command: Command): Command {
  const text = JSON.stringify(command);
  if (!text.includes(HIT) && !text.includes(SURVIVOR)) return command;
  const hit = latestFaultTarget(world);
  if (hit === null) return command;
  const survivor = listClusterNodes(world).find((node) => node.name !== hit)?.name ?? SURVIVOR;
  return JSON.parse(
    text.replaceAll(HIT, escapeForJson(hit)).replaceAll(SURVIVOR, escapeForJson(survivor)),
  ) as Command;
}

export function hasUnresolvedPlaceholders(command: Command): boolean {
  const text = JSON.stringify(command);
  return text.includes(HIT) || text.includes(SURVIVOR);
}

function latestFaultTarget(world: World): string | null {
  let newest: { readonly at: number; readonly hit: string } | null = null;
  for (const { strikesAt, hit } of rows(world, 'fault')) {
    if (hit !== null && strikesAt !== null && strikesAt >= (newest?.at ?? 0)) newest = { at: strikesAt, hit };
  }
  return newest?.hit ?? null;
}

/** Escapes a name for use inside a JSON string. */
function escapeForJson(name: string): string {
  return JSON.stringify(name).slice(1, -1);
}
