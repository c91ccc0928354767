import type { Command, ComputerNode, World } from '#domain';
import { findCheckedDisk, type Process, runningJobs } from '#domain/selectors';
import { createWildcardTest } from '../files/paths.ts';
import type { Program } from '../prompt-types.ts';
import { commandResponse, messageLine, outputResponse, systemLine } from '../responses.ts';
import { findServer } from './remote-server.ts';
import { listProcesses } from './services.ts';
import { asksForHelp, parseSwitches } from './switches.ts';

const PROCESS_NOT_FOUND = 128;

/** Returns the disks that a chkdsk.exe is checking. The cluster's runs as the Cluster service account. */
function listCheckedDisks(world: World, node: ComputerNode, { user }: Process): readonly number[] {
  return runningJobs(world, node)
    .filter(({ jobKind }) => jobKind === (user === 'cluster' ? 'checkVolume' : 'repairVolume'))
    .flatMap((job) => findCheckedDisk(world, job) ?? []);
}

/** Returns the commands that end a process, or none if the simulation cannot end it. */
function toEndCommands(world: World, computer: ComputerNode, process: Process): readonly Command[] {
  const { image, owner } = process;
  const node = computer.name;
  if (owner === 'exchangeUpdate') return [{ type: 'cancelExchangeServicePack', node }];
  if (owner === 'clustered') return [];
  if (image === 'chkdsk.exe')
    return listCheckedDisks(world, computer, process).map((disk) => ({
      type: 'stopVolumeCheck',
      node,
      disk,
    }));
  const program = (['eseutil', 'isinteg'] as const).find((name) => image === `${name}.exe`);
  return program === undefined ? [] : [{ type: 'stopDatabaseTool', node, program }];
}

/** Simulates `taskkill [/s server] /f {/im image | /pid id} [/t]`. */
export const taskkill: Program = (call) => {
  if (asksForHelp(call)) return outputResponse([systemLine('help.taskkill')]);
  const switches = parseSwitches(call.words, ['f', 't'], ['s', 'im', 'pid']);
  if (typeof switches === 'string')
    return outputResponse([systemLine('invalidArgument', { word: switches, program: 'TASKKILL' })], 1);
  const [images, ids] = [switches.get('im') ?? [], switches.get('pid') ?? []];
  if (images.length + ids.length === 0) return outputResponse([systemLine('help.taskkill')], 1);
  const node = findServer(call, switches.get('s')?.[0]);
  if (node === undefined) return outputResponse([messageLine('error.e1722')], 1);
  const processes = listProcesses(call.world, node);
  const matches = [
    ...images.map((name) => ({
      name,
      found: processes.filter(({ image }) => createWildcardTest(name)(image)),
    })),
    ...ids.map((name) => ({ name, found: processes.filter(({ pid }) => String(pid) === name) })),
  ];
  const missing = matches.find(({ found }) => found.length === 0);
  if (missing !== undefined)
    return outputResponse([systemLine('taskkill.notFound', { name: missing.name })], PROCESS_NOT_FOUND);
  const targets = [...new Set(matches.flatMap(({ found }) => found))];
  const kept = targets.find((process) => toEndCommands(call.world, node, process).length === 0);
  if (kept !== undefined) return outputResponse([systemLine('taskkill.protected', { image: kept.image })], 1);
  if (!switches.has('f')) return outputResponse([systemLine('taskkill.needsForce')], 1);
  return commandResponse({
    commands: targets.flatMap((process) => toEndCommands(call.world, node, process)),
    getOutput: () => targets.map(({ image, pid }) => systemLine('taskkill.ended', { image, pid })),
    formatError: () => [],
    mapErrorCode: () => 1,
  });
};
