import { hours, type SimTime } from '#kernel';
import {
  countPageErrors,
  withLogicalErrors,
  withNewSignature,
  withPagesRepaired,
  withUnusedSpaceRemoved,
} from '../exchange/databases/database-files.ts';
import type { DatabaseFile } from '../exchange/databases/world.ts';
import type { MaintenancePass, MaintenancePhase, StoreReport } from './world.ts';

/** A database and its entry in the run report. Maintenance phases update them together. */
export interface DatabaseWithReport {
  readonly file: DatabaseFile;
  readonly report: StoreReport;
}

/**
 * Counts the errors in a database: one per GB per month since its last correction, for up to three months.
 * Damaged pages and tables add to that [SIM].
 */
function errorsIn(file: DatabaseFile, now: SimTime): number {
  const days = file.correctedAt === undefined ? 90 : Math.min(90, (now - file.correctedAt) / hours(24));
  return Math.trunc((file.sizeMb * days) / (1024 * 30)) + countPageErrors(file) + (file.logicalErrors ?? 0);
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

type PhaseEffect = (before: DatabaseWithReport, now: SimTime, signature: () => number) => DatabaseWithReport;

/** The changes that each phase applies to a database and its report when the phase completes. */
export const phaseEffects: Readonly<Partial<Record<MaintenancePhase, PhaseEffect>>> = {
  diagnose: ({ file, report }, now) => ({
    file,
    report: withPasses(report, 'diagnose', errorsIn(file, now)),
  }),
  correct({ file, report }, now, signature) {
    const repaired = withLogicalErrors(withPagesRepaired(file), 0);
    const hasDiscarded = countPageErrors(file) > 0;
    return {
      file: { ...(hasDiscarded ? withNewSignature(repaired, signature()) : repaired), correctedAt: now },
      report: {
        ...withPasses(report, 'correct', errorsIn(file, now)),
        ...(hasDiscarded ? { discarded: true } : {}),
      },
    };
  },
  // GX-30: The new file replaces the old one only when the phase completes.
  defragment({ file: old, report }, _now, signature) {
    const file = withNewSignature(withUnusedSpaceRemoved(old), signature()); // GX-38
    return { file, report: { ...report, afterMb: file.sizeMb } };
  },
  // GX-31: Rebuilding the database exposes more errors.
  correctAgain: ({ file, report }) => ({
    file,
    report: withPasses(report, 'correctAgain', Math.trunc((report.passes[0]?.errors ?? 0) / 5)),
  }),
};
