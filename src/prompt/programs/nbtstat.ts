import { type ComputerNode, findNodeByName, isNicOperational, nicsOf, rows, type World } from '#domain';
import type { Program, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, tableOutput } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { canReachServer, clusterAddressesOn } from './hosts.ts';

const columns = [
  { header: 'nbtstat.name', width: 19 },
  { header: 'nbtstat.type', width: 9 },
  { header: 'nbtstat.status', width: 10 },
] as const;

/**
 * Simulates `nbtstat -n`, `-a name` and `-A address`. The NetBIOS name tables include online Network Name
 * resources.
 */
export const nbtstat: Program = ({ world, at, words }) => {
  const [option = '', target] = words.map(stripQuotes);
  const node = findNodeByName(world, at.node);
  if (node === undefined) return outputResponse([messageLine('help.nbtstat')], 1);
  if (option === '-n' || option === '/n') return nameTables(world, node);
  if (/^[-/][aA]$/.test(option) && target !== undefined) return remote(world, node, target);
  return outputResponse([messageLine('help.nbtstat')], option === '/?' ? 0 : 1);
};

function nameTables(world: World, node: ComputerNode): ProgramResponse {
  const nics = nicsOf(world, node);
  return outputResponse(
    nics.flatMap((nic) => [
      blankLine,
      messageLine('nbtstat.adapter', { name: nic.name }),
      messageLine('nbtstat.address', { address: nic.address || '0.0.0.0' }),
      ...(nic.netbios && isNicOperational(world, nic)
        ? [blankLine, messageLine('nbtstat.localTable'), blankLine, namesOf(world, node, nic.id)]
        : [blankLine, messageLine('nbtstat.noNames')]),
    ]),
  );
}

function namesOf(world: World, node: ComputerNode, nic?: string): PromptOutputItem {
  const shared = clusterAddressesOn(world, node)
    .filter((one) => nic === undefined || one.nic.id === nic)
    .flatMap(({ name, resource }) =>
      name === null || resource.parameters.enableNetbios === false ? [] : [name],
    );
  const unique = [node.name, ...shared].flatMap((name) => [
    [`${name.toUpperCase().padEnd(15)}<00>`, 'UNIQUE', 'Registered'],
    [`${name.toUpperCase().padEnd(15)}<20>`, 'UNIQUE', 'Registered'],
  ]);
  const domain = node.domain === null ? 'WORKGROUP' : world.directory.netbiosName;
  return tableOutput(columns, [...unique, [`${domain.padEnd(15)}<00>`, 'GROUP', 'Registered']]);
}

function remote(world: World, from: ComputerNode, target: string): ProgramResponse {
  const wanted = target.toLowerCase();
  const host = rows(world, 'node').find((node) => {
    const shared = clusterAddressesOn(world, node);
    const names = [node.name, ...shared.map(({ name }) => name ?? '')].map((name) => name.toLowerCase());
    const addresses = [...nicsOf(world, node).map((nic) => nic.address), ...shared.map((one) => one.address)];
    return names.includes(wanted) || addresses.includes(wanted);
  });
  if (host === undefined || !canReachServer(world, from, host))
    return outputResponse([blankLine, messageLine('nbtstat.notFound')], 1);
  return outputResponse([blankLine, messageLine('nbtstat.remoteTable'), blankLine, namesOf(world, host)]);
}
