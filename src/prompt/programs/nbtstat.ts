import type { ComputerNode, World } from '#domain';
import { isNicOperational, nicsOf } from '#domain/selectors';
import { isDottedQuad } from '../network/addresses.ts';
import { listNetworkHosts, type NetworkHost } from '../network/hosts.ts';
import { findHostByNetbiosName, listNetbiosNames, resolveHostName } from '../network/names.ts';
import { line } from '../network/output.ts';
import { findRespondingHost, findSender, type Sender } from '../network/reachability.ts';
import type { Program, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, tableOutput } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { notSimulatedResponse } from './switch-table.ts';

const columns = [
  { header: 'nbtstat.name', width: 19 },
  { header: 'nbtstat.type', width: 9 },
  { header: 'nbtstat.status', width: 10 },
] as const;

/**
 * Simulates `nbtstat`. The NetBIOS name tables include online Network Name resources. Every lookup is a new query,
 * so the name cache is always empty [SIM].
 */
export const nbtstat: Program = ({ world, at, words }) => {
  const [option = '', ...rest] = words.map(stripQuotes);
  const [target, extra] = /^[-/][aA]$/.test(option) ? rest : [undefined, ...rest];
  if (extra !== undefined)
    return /^\d+$/.test(extra)
      ? notSimulatedResponse('nbtstat', 'RefreshInterval')
      : outputResponse([messageLine('help.nbtstat')], 1);
  const from = findSender(world, at);
  if (from?.kind === 'server' && /^[-/]n$/.test(option)) return localTables(world, from.node);
  if (from !== undefined && /^[-/]c$/.test(option))
    return outputResponse([messageLine('nbtstat.noNames'), line('nbtstat.notCached')]);
  if (from !== undefined && /^[-/]R$/.test(option)) return outputResponse([line('nbtstat.purged')]);
  if (from !== undefined && /^[-/]RR$/.test(option)) return outputResponse([line('nbtstat.refreshed')]);
  if (from !== undefined && /^[-/][aA]$/.test(option) && target !== undefined)
    return remoteTable(world, from, target);
  return outputResponse([messageLine('help.nbtstat')], option === '/?' ? 0 : 1);
};

function localTables(world: World, node: ComputerNode): ProgramResponse {
  return outputResponse(
    nicsOf(world, node).flatMap((nic) => {
      const host = listNetworkHosts(world).find((one) => one.nic === nic);
      return [
        blankLine,
        messageLine('nbtstat.adapter', { name: nic.name }),
        messageLine('nbtstat.address', { address: nic.address || '0.0.0.0' }),
        ...(host !== undefined && nic.netbios && isNicOperational(world, nic)
          ? [blankLine, messageLine('nbtstat.localTable'), blankLine, nameTable(world, host)]
          : [blankLine, messageLine('nbtstat.noNames')]),
      ];
    }),
  );
}

/** Lists the names that are registered on a host's adapter. */
function namesOf(world: World, host: NetworkHost): readonly string[] {
  const sharing =
    host.nic === undefined ? [host] : listNetworkHosts(world).filter(({ nic }) => nic === host.nic);
  return sharing.flatMap((one) => listNetbiosNames(world, one));
}

function nameTable(world: World, host: NetworkHost): PromptOutputItem {
  const unique = namesOf(world, host).flatMap((name) => [
    [`${name.toUpperCase().padEnd(15)}<00>`, 'UNIQUE', 'Registered'],
    [`${name.toUpperCase().padEnd(15)}<20>`, 'UNIQUE', 'Registered'],
  ]);
  const isInWorkgroup = (host.kind === 'foreign' && host.isOldServer !== true) || host.node?.domain === null;
  const domain = isInWorkgroup ? 'WORKGROUP' : world.directory.netbiosName;
  return tableOutput(columns, [...unique, [`${domain.padEnd(15)}<00>`, 'GROUP', 'Registered']]);
}

/** Queries another computer. Unlike `ping`, it tries a NetBIOS broadcast before DNS (F-22). */
function remoteTable(world: World, from: Sender, target: string): ProgramResponse {
  const host =
    (isDottedQuad(target) ? undefined : findHostByNetbiosName(world, from, target)) ??
    findRespondingHost(world, from, resolveHostName(world, from, target) ?? '', 'names');
  if (host === undefined || namesOf(world, host).length === 0)
    return outputResponse([blankLine, messageLine('nbtstat.notFound')], 1);
  return outputResponse([
    blankLine,
    messageLine('nbtstat.remoteTable'),
    blankLine,
    nameTable(world, host),
    blankLine,
    line('nbtstat.macAddress', { mac: host.mac.toUpperCase() }),
  ]);
}
