import { minutes } from '#kernel';
import { findEvsByName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { findInformationStore } from '../../exchange/exchange-resources.ts';
import type { ExchangeVirtualServer } from '../../exchange/world.ts';
import type { FaultSpec, FaultSpecsByKind } from './fault-spec.ts';

function namesOf(world: World, evs: ExchangeVirtualServer): { evs: string; node: string } {
  const owner = world.entities.group[evs.group]?.owner;
  return { evs: evs.name, node: owner === undefined ? '' : (world.entities.node[owner]?.name ?? '') };
}

/**
 * A log drive fills up, which takes its storage group's databases offline. The Information Store resource
 * stays online, so no failover occurs (F-19).
 */
const logDriveFullFault: FaultSpec = {
  visitMs: minutes(10),
  hits: ['evs'],
  targets: 'virtualServers',
  inject(tx: Tx, hit: string) {
    const evs = findEvsByName(tx.world, hit);
    if (evs === undefined) return;
    const full = evs.storageGroups.find(({ halted }) => halted !== true);
    tx.patch('evs', evs.id, {
      storageGroups: evs.storageGroups.map((group) => (group === full ? { ...group, halted: true } : group)),
    });
    tx.emit('exchange.logDriveFull', evs.id, namesOf(tx.world, evs), 'error');
  },
  heal(tx, hit) {
    const evs = findEvsByName(tx.world, hit);
    if (evs === undefined) return;
    tx.patch('evs', evs.id, {
      storageGroups: evs.storageGroups.map(({ halted: _halted, ...group }) => group),
    });
    tx.emit('exchange.remounted', evs.id, namesOf(tx.world, evs));
  },
  healed: (world, hit) =>
    findEvsByName(world, hit)?.storageGroups.every(({ halted }) => halted !== true) === true,
};

/** The store has uncommitted transaction logs, which it must replay the next time it starts (E-49). */
const replayFault: FaultSpec = {
  hits: ['evs'],
  targets: 'virtualServers',
  targetFields: () => ({ takesMs: 60_000 }),
  inject(tx, hit, target) {
    const evs = findEvsByName(tx.world, hit);
    const store = evs === undefined ? undefined : findInformationStore(tx.world, evs);
    const durationMs = target.kind === 'evs' ? (target.takesMs ?? 0) : 0;
    if (store !== undefined) tx.patch('resource', store.id, { replayMs: durationMs });
  },
  heal(tx, hit) {
    const evs = findEvsByName(tx.world, hit);
    const store = evs === undefined ? undefined : findInformationStore(tx.world, evs);
    if (store !== undefined) tx.patch('resource', store.id, { replayMs: 0 });
  },
  healed(world, hit) {
    const evs = findEvsByName(world, hit);
    return evs === undefined || (findInformationStore(world, evs)?.replayMs ?? 0) === 0;
  },
};

declare module './fault-kinds.ts' {
  interface FaultKindRegistry {
    readonly logDriveFull: true;
    readonly replay: true;
  }
}

/** Exchange store faults. */
export const storeFaults = {
  logDriveFull: logDriveFullFault,
  replay: replayFault,
} satisfies FaultSpecsByKind;
