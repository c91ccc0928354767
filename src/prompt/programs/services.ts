import {
  type ComputerNode,
  type Process,
  rows,
  runningProcesses,
  type ServiceRow,
  sameName,
  serviceRows,
  type World,
} from '#domain';
import type { ProgramContext } from '../prompt-types.ts';

export const displayNameOf = ({ reader }: ProgramContext, { catalogId, name }: ServiceRow): string =>
  catalogId === null ? name : reader.text(`consoles-services:service.${catalogId}.name`, {});

/** Lists the service names that tab completion offers, which are those of any server. */
export const listServiceNames = (world: World): readonly string[] => [
  ...new Set(rows(world, 'node').flatMap((node) => serviceRows(world, node).map(({ name }) => name))),
];

/** Finds an installed service by its service name. Display names are not accepted. */
export function findService(world: World, node: ComputerNode, name: string): ServiceRow | undefined {
  return serviceRows(world, node).find((row) => sameName(row.name, name));
}

/** Returns the process that hosts a service, or undefined if the service is stopped. */
export function findServiceProcess(processes: readonly Process[], row: ServiceRow): Process | undefined {
  if (row.status === 'stopped') return undefined;
  const { program, logOn } = row;
  const hosts = processes.filter(({ image }) => program.endsWith(`\\${image}`));
  return hosts.find(({ user }) => user === logOn) ?? hosts[0];
}

/** Returns a server's processes. Task Manager's own process exists only in its window. */
export function listProcesses(world: World, node: ComputerNode): readonly Process[] {
  return runningProcesses(world, node).filter(({ owner }) => owner !== 'self');
}
