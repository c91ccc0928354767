import { type CheckResult, rejectIf } from '../../core/checks.ts';
import { portId } from '../../core/ids.ts';
import { findNodeByName, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { nicsOf } from '../computers.ts';
import type { Nic } from '../world.ts';

/** Finds a computer's network connection by its LAN port name. */
export function findConnectionByAdapter(
  world: World,
  { node: name, adapter }: { readonly node: string; readonly adapter: string },
): Nic | undefined {
  const node = findNodeByName(world, name);
  const device = node === undefined ? undefined : world.entities.device[node.device];
  if (node === undefined || device === undefined) return undefined;
  return nicsOf(world, node).find((nic) => nic.port === portId(device.name, adapter));
}

/** The maximum name length in Network Connections. */
const MAX_NAME_LENGTH = 255;

/** Checks that a connection name is valid and unique on its computer. */
export function checkConnectionName(world: World, nic: Nic, name: string): CheckResult {
  const taken = rows(world, 'nic').some(
    (other) =>
      other.node === nic.node && other.id !== nic.id && other.name.toLowerCase() === name.toLowerCase(),
  );
  return (
    rejectIf(name.trim() === '', 'name.empty') ??
    rejectIf(name.length > MAX_NAME_LENGTH, 'name.tooLong', { longest: MAX_NAME_LENGTH }) ??
    rejectIf(/[\\/:*?"<>|]/.test(name), 'name.invalidCharacters', { name }) ??
    rejectIf(taken, 'name.taken', { name })
  );
}
