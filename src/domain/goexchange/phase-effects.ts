import { hours, type SimTime } from '#kernel';
import {
  withDefragmentedDatabase,
  withNewSignature,
  withPagesRepaired,
  withPartialCopy,
} from '../exchange/databases/database-files.ts';
import { countPageErrors, withLogicalErrors } from '../exchange/databases/database-tools.ts';
import { databaseMb } from '../exchange/stores.ts';
import type { MessageStore } from '../exchange/world.ts';
import type { MaintenancePass, MaintenancePhase, StoreReport } from './world.ts';

/** A store and its entry in the run report. Maintenance phases update them together. */
export interface StoreWithReport {
  readonly store: MessageStore;
  readonly report: StoreReport;
}

/**
 * Counts the errors in a database: one per GB per month since its last correction, for up to three months.
 * Damaged pages and tables add to that [SIM].
 */
function errorsIn(store: MessageStore, now: SimTime): number {
  const days = store.correctedAt === undefined ? 90 : Math.min(90, (now - store.correctedAt) / hours(24));
  return (
    Math.trunc((databaseMb(store) * days) / (1024 * 30)) +
    countPageErrors(store) +
    (store.file?.logicalErrors ?? 0)
  );
}

/**
 * Returns the passes of a phase. Correction repeats until a pass finds no errors (GX-29), and each pass finds
 * one-eighth as many as the previous one [SIM]. Diagnosis makes a single pass.
 */
function passesOver(phase: MaintenancePhase, errors: number): readonly MaintenancePass[] {
  const corrections = phase === 'diagnose' ? 0 : errors;
  const pass = { phase, errors, warnings: Math.trunc((errors * 5) / 2), corrections };
  return corrections === 0 ? [pass] : [pass, ...passesOver(phase, Math.trunc(errors / 8))];
}

function withPasses(report: StoreReport, phase: MaintenancePhase, errors: number): StoreReport {
  return { ...report, passes: [...report.passes, ...passesOver(phase, errors)] };
}

/** The changes that each phase applies to a store and its report when the phase completes. */
export const phaseEffects: Readonly<
  Partial<
    Record<
      MaintenancePhase,
      (before: StoreWithReport, now: SimTime, signature: () => number) => StoreWithReport
    >
  >
> = {
  diagnose: ({ store, report }, now) => ({
    store,
    report: withPasses(report, 'diagnose', errorsIn(store, now)),
  }),
  correct({ store, report }, now, signature) {
    const repaired = withLogicalErrors(withPagesRepaired(store), 0);
    const hasDiscarded = store.file !== undefined && countPageErrors(store) > 0;
    return {
      store: { ...(hasDiscarded ? withNewSignature(repaired, signature()) : repaired), correctedAt: now },
      report: {
        ...withPasses(report, 'correct', errorsIn(store, now)),
        ...(hasDiscarded ? { discarded: true } : {}),
      },
    };
  },
  // GX-30: The new file replaces the old one only when the phase completes.
  defragment({ store: old, report }, _now, signature) {
    const store = withNewSignature(withDefragmentedDatabase(old), signature()); // GX-38
    return { store, report: { ...report, afterMb: databaseMb(store) } };
  },
  // GX-31: Rebuilding the database exposes more errors.
  correctAgain: ({ store, report }) => ({
    store,
    report: withPasses(report, 'correctAgain', Math.trunc((report.passes[0]?.errors ?? 0) / 5)),
  }),
};

/**
 * Records an interrupted defragmentation, which leaves a partial file next to the intact database (GX-48).
 * `fraction` is the progress from 0 to 1.
 */
export function withPartialDefragFile({ store, report }: StoreWithReport, fraction: number): StoreWithReport {
  return { store: withPartialCopy(store, fraction), report: { ...report, left: 'halfFile' } };
}

/**
 * Marks a store as damaged by an interrupted error correction, which modifies the database in place (GX-48).
 */
export function withDamagedStore({ store, report }: StoreWithReport): StoreWithReport {
  return { store: { ...store, damaged: true }, report: { ...report, left: 'damage' } };
}
