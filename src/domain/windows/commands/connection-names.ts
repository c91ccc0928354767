import { type Refusal, refuseIf } from '../../core/checks.ts';
import { portId } from '../../core/ids.ts';
import { nodeNamed, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { nicsOf } from '../computers.ts';
import type { Nic } from '../world.ts';

/** Finds a computer's network connection by its LAN port name. */
export function connectionOf(
  world: World,
  { node: name, adapter }: { readonly node: string; readonly adapter: string },
): Nic | undefined {
  const node = nodeNamed(world, name);
  const device = node === undefined ? undefined : world.entities.device[node.device];
  if (node === undefined || device === undefined) return undefined;
  return nicsOf(world, node).find((nic) => nic.port === portId(device.name, adapter));
}

/** The maximum name length in Network Connections. */
const longestName = 255;

/** Checks that a connection name is valid and unique on its computer. */
export function goodConnectionName(world: World, nic: Nic, name: string): Refusal {
  const taken = rows(world, 'nic').some(
    (other) =>
      other.node === nic.node && other.id !== nic.id && other.name.toLowerCase() === name.toLowerCase(),
  );
  return (
    refuseIf(name.trim() === '', 'name.empty') ??
    refuseIf(name.length > longestName, 'name.tooLong', { longest: longestName }) ??
    refuseIf(/[\\/:*?"<>|]/.test(name), 'name.invalidCharacters', { name }) ??
    refuseIf(taken, 'name.taken', { name })
  );
}
