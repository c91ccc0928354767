import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { ComputerNode, InstalledExchange } from '../windows/world.ts';

/** The version of a node's program files or of an EVS. */
export type ExchangeVersion = Pick<InstalledExchange, 'version' | 'servicePack'>;

/** The builds of the original release and of each service pack (Y-1 to Y-3). */
const builds = ['6944.4', '7226.6', '7638.2'] as const;

/** Returns the build as System Manager shows it, such as `6.5.7638.2`. */
export const getExchangeBuild = ({ version, servicePack }: ExchangeVersion): string =>
  version === '2000' ? '6.0.6249.4' : `6.5.${builds[servicePack ?? 0]}`;

const rankOf = ({ version, servicePack }: ExchangeVersion): number =>
  version === '2000' ? -1 : (servicePack ?? 0);

/** Returns a negative number if `a` is older than `b`, zero if they match, and a positive number otherwise. */
export const compareExchangeVersions = (a: ExchangeVersion, b: ExchangeVersion): number =>
  rankOf(a) - rankOf(b);

/** Whether the node has complete program files of exactly this version (E-77, Y-18, Y-19). */
export const canRunExchangeVersion = ({ exchange }: ComputerNode, server: ExchangeVersion): boolean =>
  exchange !== null && exchange.partlyUpdated !== true && compareExchangeVersions(exchange, server) === 0;

/** Whether the node has complete program files with this service pack or a later one. */
export const hasExchangeServicePack = ({ exchange }: ComputerNode, pack: number): boolean =>
  exchange?.partlyUpdated !== true && (exchange?.servicePack ?? 0) >= pack;

/**
 * Returns the earliest service pack that Setup accepts. Service packs cannot be removed (Y-7), so an
 * interrupted update must be repeated with at least the same one.
 */
export function getLowestInstallablePack(world: World, { id, exchange }: ComputerNode): number {
  const installed = exchange?.servicePack ?? 0;
  if (exchange?.partlyUpdated !== true) return installed + 1;
  const attempts = rows(world, 'job').flatMap((job) =>
    job.jobKind === 'installExchangeServicePack' && job.node === id ? [job.payload.pack] : [],
  );
  return attempts.at(-1) ?? installed + 1;
}
