import { getOutcome, type Session } from '#session';
import { packageAttempt } from '../../../src/app/lms/package-attempt.ts';
import { createRunRecorder, type RunCredit } from '../../../src/app/lms/run-recorder.ts';
import type { KeyValueStore } from '../../../src/app/platform/store/key-value-store.ts';
import type { RunRecord } from '../../../src/app/platform/store/runs.ts';

export const toRunRecord = (session: Session, hints: RunRecord['hints'] = {}): RunRecord => ({
  version: 1,
  levelId: session.level.id,
  save: structuredClone(session.save()),
  outcome: getOutcome(session),
  hints,
  joined: [],
  updatedAt: Date.now(),
});

/** Saves a run in the package that was opened last, as the package's rack room does. */
export function savePackageRun(
  store: KeyValueStore,
  session: Session,
  credit: RunCredit = 'new',
  hints: RunRecord['hints'] = {},
): Promise<void> {
  const attempt = packageAttempt.get();
  if (attempt === null) throw new Error('No package with labs is open');
  return createRunRecorder(store, attempt, session, credit).save(toRunRecord(session, hints));
}
