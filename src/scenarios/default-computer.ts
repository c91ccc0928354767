import { nodeId, type World } from '#domain';
import {
  findDiskContainingPath,
  findEvsByName,
  getHostName,
  listNodesWithDiskMounted,
  nodeState,
  rows,
} from '#domain/selectors';
import { listProgramCalls } from '#prompt';

const diskPrograms = ['eseutil', 'isinteg', 'chkdsk', 'dir'];

/** Returns the node that has mounted the first shared disk in a line. A path in a switch is considered last. */
function findDiskOwner(world: World, words: readonly string[]): string | undefined {
  const paths = [/^([a-z]:.*)/i, /^[/-][a-z]{1,2}([a-z]:.*)/i].flatMap((pattern) =>
    words.flatMap((word) => pattern.exec(word)?.[1] ?? []),
  );
  const [disk] = paths.flatMap((path) => findDiskContainingPath(world, path) ?? []);
  const [owner] = disk === undefined ? [] : listNodesWithDiskMounted(world, disk.id);
  return owner === undefined ? undefined : world.entities.node[owner]?.name;
}

/**
 * Chooses the computer for a `run` step without `on`. The disk tools run on the node that owns the disk or the
 * server that they name (D-83). Everything else runs on the first node that is Up.
 */
export function chooseDefaultComputer(world: World, nodes: readonly string[], line: string): string {
  const upNodes = nodes.filter((name) => nodeState(world, nodeId(name)) === 'Up');
  const calls = listProgramCalls(line);
  const program = calls.find(({ name }) => diskPrograms.includes(name))?.name;
  const firstUp = upNodes[0] ?? nodes[0] ?? '';
  if (program === undefined) return firstUp;
  const words = calls.flatMap((call) => call.words);
  const evs = words.flatMap((word) => findEvsByName(world, word) ?? [])[0] ?? rows(world, 'evs')[0];
  const isExchangeTool = program === 'eseutil' || program === 'isinteg';
  const host = isExchangeTool && evs !== undefined ? getHostName(world, evs) : '';
  return findDiskOwner(world, words) ?? (upNodes.includes(host) ? host : firstUp);
}
