import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { ComputerObject } from '../../windows/world.ts';
import type { Resource } from '../world.ts';

const objectsOf = ({ directory }: World): readonly ComputerObject[] => directory.computerObjects ?? [];

/** Whether Active Directory has a computer object for this network name (O-1, O-13). */
export function hasComputerObject(world: World, networkName: string): boolean {
  return objectsOf(world).some(({ name }) => sameName(name, networkName));
}

/**
 * Creates, renames or takes over the computer object when a Kerberos-enabled Network Name resource comes
 * online (O-1, O-13).
 */
export function ensureComputerObject(tx: Tx, { id, parameters }: Resource): void {
  const { networkName: name, requireKerberos = false } = parameters;
  if (!requireKerberos || name === undefined) return;
  const objects = objectsOf(tx.world);
  if (objects.some((object) => object.resource === id && object.name === name)) return;
  const others = objects.filter((object) => object.resource !== id && !sameName(object.name, name));
  tx.setDirectory({ ...tx.world.directory, computerObjects: [...others, { name, resource: id }] });
}
