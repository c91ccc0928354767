import type { ComputerNode, Disk, Resource, World } from '#domain';
import {
  findSystemAttendant,
  listNodesWithDiskMounted,
  listUsbDisks,
  resourceState,
  rows,
} from '#domain/selectors';
import type { PromptOutputText } from '../prompt-types.ts';
import { rawLine, systemLine } from '../responses.ts';

export interface Share {
  readonly name: string;
  /** The shared folder. Empty for IPC$. */
  readonly path: string;
  readonly remark: PromptOutputText;
  readonly maxUsers?: number | null | undefined;
}

/** Returns the shared disks whose volumes are mounted on a server. */
export function listMountedDisks(world: World, node: ComputerNode): readonly Disk[] {
  return rows(world, 'disk').filter(({ id }) => listNodesWithDiskMounted(world, id).includes(node.id));
}

/** Returns a server's shares. Shares that belong to a resource exist only where that resource is online. */
export function listShares(world: World, node: ComputerNode): readonly Share[] {
  const isOnlineHere = ({ id, group }: Resource) =>
    resourceState(world, id) === 'Online' && world.entities.group[group]?.owner === node.id;
  const letters = [
    ...listMountedDisks(world, node).map(({ volume }) => volume),
    ...listUsbDisks(world, node),
  ].flatMap((volume) => volume?.letter || []);
  const fileShares = rows(world, 'resource')
    .filter((resource) => resource.resourceType === 'File Share' && isOnlineHere(resource))
    .map(({ parameters: { shareName = '', sharePath = '', remark = '', maxUsers } }) => ({
      name: shareName,
      path: sharePath,
      remark: rawLine(remark),
      maxUsers,
    }));
  const exchangeShares = rows(world, 'evs').flatMap((evs) => {
    const attendant = findSystemAttendant(world, evs);
    if (attendant === undefined || !isOnlineHere(attendant)) return [];
    const name = `${evs.name}.log`;
    return [{ name, path: `${evs.dataDirectory}\\${name}`, remark: systemLine('share.tracking') }];
  });
  return [
    ...['C', ...new Set(letters.toSorted())].map((letter) => ({
      name: `${letter}$`,
      path: `${letter}:\\`,
      remark: systemLine('share.default'),
    })),
    { name: 'ADMIN$', path: 'C:\\WINDOWS', remark: systemLine('share.admin') },
    { name: 'IPC$', path: '', remark: systemLine('share.ipc') },
    ...exchangeShares,
    ...fileShares,
  ];
}
