import { findEvsByName } from '../../core/tables.ts';
import { findInformationStore } from '../../exchange/exchange-resources.ts';
import type { FaultSpec, FaultSpecsByKind } from './fault-spec.ts';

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
    readonly replay: true;
  }
}

/** Faults in the Information Store service. */
export const storeFaults = {
  replay: replayFault,
} satisfies FaultSpecsByKind;
