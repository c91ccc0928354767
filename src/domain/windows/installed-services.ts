import { sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { isIisInstalled } from './components.ts';
import type { ComputerNode } from './world.ts';

/** Services that are part of every Windows Server 2003 installation. */
export const windowsServices =
  'Alerter BITS Browser ClipSrv ClusSvc Dfs Dhcp Dnscache Eventlog lanmanserver lanmanworkstation Messenger ' +
  'MSDTC Netlogon RemoteRegistry RpcSs Schedule Spooler TermService TlntSvr VSS W32Time winmgmt wuauserv';

const exchangeServices =
  'IMAP4Svc MSExchangeES MSExchangeIS MSExchangeMGMT MSExchangeMTA MSExchangeSA MSSEARCH POP3Svc RESvc';

/** Whether a service with this name is installed on the computer. */
export function isServiceInstalled(world: World, node: ComputerNode, name: string): boolean {
  const { windowsComponents, exchange } = node;
  return [
    ...windowsServices.split(' '),
    ...(isIisInstalled(node) ? ['IISADMIN'] : []),
    ...(windowsComponents.includes('www') ? ['W3SVC'] : []),
    ...(windowsComponents.includes('smtp') ? ['SMTPSVC'] : []),
    ...(windowsComponents.includes('nntp') ? ['NntpSvc'] : []),
    ...(exchange?.components.includes('messaging') === true ? exchangeServices.split(' ') : []),
    ...(world.applicationServices ?? []),
  ].some((installed) => sameName(installed, name));
}

function listServiceNames(data: unknown): readonly string[] {
  if (typeof data !== 'object' || data === null) return [];
  return Object.entries(data).flatMap(([key, value]) =>
    key === 'serviceName' && typeof value === 'string' ? [value] : listServiceNames(value),
  );
}

/**
 * Installs every service that `source` names in a `serviceName` field, at any depth. Levels and scenarios do
 * not list their application services separately.
 */
export function withNamedServicesInstalled<W extends object>(world: W, source: unknown): W {
  const applicationServices = [...new Set(listServiceNames(source))].toSorted();
  return applicationServices.length === 0 ? world : { ...world, applicationServices };
}
