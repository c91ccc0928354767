import type { PortId } from '../core/ids.ts';
import { acceptedResult, type CommandResult, rejectedResult } from '../core/reasons.ts';
import type { World } from '../core/world.ts';
import { findSiteOfRack } from './sites.ts';
import { getDerivedWiringState, isSwitchOrHub } from './wiring-graph.ts';
import type { CableKind, Port, PortKind } from './world.ts';

/** The port types that each cable fits. Straight-through and crossover cables both fit any RJ45 port. */
const plugPairs: Readonly<Record<CableKind, readonly (readonly [PortKind, PortKind])[]>> = {
  lan: [['rj45', 'rj45']],
  crossover: [['rj45', 'rj45']],
  fc: [['fc', 'fc']],
  scsi: [['scsi', 'scsi']],
  power: [
    ['inlet', 'outlet'],
    ['outlet', 'inlet'],
  ],
};

/** Checks that a cable physically fits two free ports. Wiring mistakes are left for the trainee to find. */
export function checkPlugsFit(world: World, from: PortId, to: PortId, cableKind: CableKind): CommandResult {
  const a = world.entities.port[from];
  const b = world.entities.port[to];
  if (a === undefined) return rejectedResult('port.unknown', { port: from });
  if (b === undefined) return rejectedResult('port.unknown', { port: to });
  if (from === to) return rejectedResult('plug.samePort', { port: from });
  if (a.device === b.device) return rejectedResult('plug.sameDevice', { from, to });
  if (!plugPairs[cableKind].some(([one, other]) => a.portKind === one && b.portKind === other)) {
    return rejectedResult('plug.doesNotFit', { from, to, cableKind });
  }
  const removed = [a, b].find(({ service }) => service === 'removed');
  if (removed !== undefined) return rejectedResult('port.partRemoved', { port: removed.id });
  const { cableAt } = getDerivedWiringState(world);
  if (cableAt.has(from)) return rejectedResult('port.occupied', { port: from });
  if (cableAt.has(to)) return rejectedResult('port.occupied', { port: to });
  return acceptedResult;
}

/** Checks that a cable can be connected. In a design challenge, a power cord must also stay within its site. */
export function checkCableFits(world: World, from: PortId, to: PortId, cableKind: CableKind): CommandResult {
  const result = checkPlugsFit(world, from, to, cableKind);
  if (!result.ok || cableKind !== 'power' || world.goal.challenge === undefined) return result;
  const findSite = (port: PortId) =>
    findSiteOfRack(world, world.entities.device[world.entities.port[port]?.device ?? 'dev:']?.rack ?? '');
  return findSite(from) === findSite(to) ? result : rejectedResult('design.powerAcrossSites', { from, to });
}

function isAdapter(world: World, port: Port): boolean {
  const device = world.entities.device[port.device];
  return device !== undefined && !isSwitchOrHub(device);
}

/** Returns the cable types that fit a port type. */
export function compatibleCableKinds(portKind: PortKind): readonly CableKind[] {
  const kinds = Object.keys(plugPairs) as CableKind[];
  return kinds.filter((kind) => plugPairs[kind].some(([one]) => one === portKind));
}

/**
 * Returns the correct cable type for two ports. If no type fits both, returns one that fits the first port,
 * so that validation can report the mismatch.
 */
export function recommendCableKind(world: World, from: PortId, to: PortId): CableKind {
  const a = world.entities.port[from];
  const b = world.entities.port[to];
  if (a?.portKind === 'rj45' && b?.portKind === 'rj45' && isAdapter(world, a) && isAdapter(world, b)) {
    return 'crossover';
  }
  return (a === undefined ? undefined : compatibleCableKinds(a.portKind)[0]) ?? 'lan';
}

/** A candidate port for the free end of a cable. */
export interface PlugCandidate {
  readonly port: PortId;
  /** The requested cable type, or the recommended type if `auto` was requested. */
  readonly cableKind: CableKind;
  /** Whether the connection is allowed and, if not, the reason. */
  readonly verdict: CommandResult;
}

/**
 * Evaluates every other port, in panel order, as a destination for a cable connected to `from`. `lifted` is
 * the ID of a cable that the user is moving, which is treated as unplugged.
 */
export function evaluatePlugCandidates(
  world: World,
  from: PortId,
  cable: CableKind | 'auto',
  lifted: string | null = null,
): readonly PlugCandidate[] {
  const effectiveWorld = lifted === null ? world : withoutCable(world, lifted);
  const others = (Object.keys(effectiveWorld.entities.port) as PortId[]).filter((port) => port !== from);
  return others.map((port) => {
    const cableKind = cable === 'auto' ? recommendCableKind(effectiveWorld, from, port) : cable;
    return { port, cableKind, verdict: checkCableFits(effectiveWorld, from, port, cableKind) };
  });
}

function withoutCable(world: World, cable: string): World {
  const remaining = Object.entries(world.entities.cable).filter(([id]) => id !== cable);
  return { ...world, entities: { ...world.entities, cable: Object.fromEntries(remaining) } };
}
