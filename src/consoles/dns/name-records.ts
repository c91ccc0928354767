import type { CommandOf, World } from '#domain';
import { findManagedDnsRecord, listStaticWinsMappings, rows, sameName } from '#domain/selectors';
import { listZoneRecords } from '#prompt';

/** A host record in the domain's zone, or a static WINS mapping. */
export interface NameRecord {
  readonly id: string;
  readonly kind: 'host' | 'mapping';
  /** The name without the zone. It is empty for the records of the domain itself. */
  readonly name: string;
  readonly address: string;
  /** The account that registered a host record, or null if that account no longer exists (I-22). */
  readonly owner: string | null;
}

/** Returns the account that can update a host record. Network names use the Cluster service account (I-21). */
function getOwner(world: World, name: string): string | null {
  const { netbiosName } = world.directory;
  const record = findManagedDnsRecord(world, name);
  if (record?.isStatic === true) return `${netbiosName}\\Administrator`;
  if (record?.isForeign === true) return null;
  if (record !== undefined) return `${netbiosName}\\${world.cluster?.serviceAccount ?? ''}`;
  const server = rows(world, 'node').find((node) => sameName(node.name, name));
  return server === undefined ? 'SYSTEM' : `${netbiosName}\\${server.name}$`;
}

/** Lists the host records in the domain's forward lookup zone. */
export function listHostRecords(world: World): readonly NameRecord[] {
  const zone = world.directory.domain.toLowerCase();
  return listZoneRecords(world)
    .map(({ name: qualified, address }): NameRecord => {
      const name = qualified === zone ? '' : qualified.slice(0, -zone.length - 1);
      return { id: `${qualified}/${address}`, kind: 'host', name, address, owner: getOwner(world, name) };
    })
    .filter(({ id }, index, all) => all.findIndex((other) => other.id === id) === index);
}

/** Lists the static WINS mappings. */
export const listStaticMappings = (world: World): readonly NameRecord[] =>
  listStaticWinsMappings(world).map((one) => ({
    ...one,
    id: `wins/${one.name}`,
    kind: 'mapping',
    owner: null,
  }));

export const buildDeleteCommand = (
  { kind, name }: NameRecord,
  node: string,
): CommandOf<'deleteDnsRecord'> | CommandOf<'deleteWinsMapping'> =>
  kind === 'host' ? { type: 'deleteDnsRecord', node, name } : { type: 'deleteWinsMapping', node, name };
