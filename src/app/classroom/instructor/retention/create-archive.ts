import { strToU8, Zip, ZipDeflate } from 'fflate';
import { classRoutes, courseRoutes, deskRoutes, examRoutes } from '#api';
import { ARCHIVE_LIMITS_MB, BYTES_PER_MB, type Gradebook, isFinishedAttempt } from '#classroom';
import type { DesignScores } from '#domain';
import { ok, type Result } from '#kernel';
import { getDesignKey, rememberDesignScores } from '#session';
import { withProductVersion } from '#version';
import { prepareDesignScores } from '../../../game/design-scores/prepare-design-scores.ts';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { createInMemoryStore } from '../../../platform/store/key-value-store.ts';
import { withNames } from '../../trainee/activity-text.ts';
import { createGradebookWorkbook } from '../course/gradebook-export.ts';
import { formatPlanFile } from '../course/plan-file.ts';
import type { InstructorApi } from '../data/instructor-api.ts';
import { replaySeatAttempt } from '../data/seat-runs.ts';
import { ARCHIVE_FILES, type ReportProgress, toFileName } from './archive-files.ts';

/** A JSON file in the archive. */
interface Entry {
  readonly path: string;
  readonly load: () => Promise<Result<unknown, ApiError>>;
}

/** The number keeps similar names apart. */
const toNumberedName = (index: number, name: string): string =>
  `${String(index + 1).padStart(2, '0')} ${toFileName(name)}`.trim();

/** Lists a save file for each trainee's lab attempts and the signed evidence for each of their exams. */
function listEntries(api: InstructorApi, { activities, rows }: Gradebook): readonly Entry[] {
  return withNames(activities).flatMap(({ name: activity, kind }, column) =>
    rows.flatMap(({ name, cells: { [column]: cell } }, row): readonly Entry[] => {
      if (cell == null) return [];
      const path = `${toNumberedName(column, activity)}/${toNumberedName(row, name)}`;
      if (kind === 'lab') {
        const numbers = new Set([...cell.attempts.map(({ attempt }) => attempt), cell.attempt]);
        const verified = cell.attempts.filter(isFinishedAttempt);
        return [...numbers].map((attempt) => ({
          path: `${path} (${attempt}).json`,
          load: () =>
            loadSave(api, cell.seat, attempt, verified.find((one) => one.attempt === attempt)?.row?.design),
        }));
      }
      return (cell.sittings ?? [cell]).flatMap(({ seat, exam }, index, { length }) => {
        const suffix = length > 1 ? ` (${index + 1})` : '';
        return typeof exam === 'object'
          ? { path: `${path}${suffix}.json`, load: () => loadEvidence(api, seat) }
          : [];
      });
    }),
  );
}

async function loadSave(
  api: InstructorApi,
  seat: string,
  attempt: number,
  scores: DesignScores | null | undefined,
): Promise<Result<unknown, ApiError>> {
  const replayed = await replaySeatAttempt(api, seat, attempt);
  if (replayed.ok) {
    const { session } = replayed.value;
    const design = session.frame().world.goal.challenge?.submitted;
    // The save of a finished challenge contains its scores, which the server has normally computed already.
    if (design && scores) rememberDesignScores(getDesignKey(session.level, design), scores);
    else if (design) await prepareDesignScores(createInMemoryStore(), session);
    return ok(withProductVersion(session.save()));
  }
  // A run that cannot be replayed has no save file, so its log is archived instead.
  return replayed.error.code === 'notReplayable'
    ? api(deskRoutes.getAttempt({ id: seat, attempt }))
    : replayed;
}

async function loadEvidence(api: InstructorApi, seat: string): Promise<Result<unknown, ApiError>> {
  const response = await api(examRoutes.getResult({ id: seat }));
  return response.ok ? ok(response.value.evidence) : response;
}

interface ArchiveOptions {
  readonly onProgress: ReportProgress;
  /** Receives the number of results that are still being verified. */
  readonly onPending: (count: number) => void;
  readonly signal: AbortSignal;
}

/**
 * Creates a ZIP file with the results of a class, course or exam session, its plan, every run and the
 * server's records. Returns null if results are pending or `signal` is aborted.
 */
export async function createArchive(
  api: InstructorApi,
  classId: string,
  { onProgress, onPending, signal }: ArchiveOptions,
): Promise<Result<{ readonly file: Blob; readonly isLoadable: boolean } | null, ApiError>> {
  const gradebook = await api(classRoutes.getGradebook({ id: classId }));
  if (signal.aborted) return ok(null);
  if (!gradebook.ok) return gradebook;
  // An attempt that is still being verified would be missing from the archive.
  const pending = gradebook.value.rows
    .flatMap(({ cells }) => cells)
    .filter((cell) => cell?.isVerifying).length;
  onPending(pending);
  if (pending > 0) return ok(null);
  const records = await api(classRoutes.exportRecords({ id: classId }));
  if (!records.ok) return records;
  const chunks: BlobPart[] = [];
  const zip = new Zip((_error, chunk) => chunks.push(chunk as Uint8Array<ArrayBuffer>));
  const add = (path: string, content: Uint8Array) => {
    const file = new ZipDeflate(path);
    zip.add(file);
    file.push(content, true);
  };
  add(
    ARCHIVE_FILES.workbook,
    new Uint8Array(await (await createGradebookWorkbook(gradebook.value)).arrayBuffer()),
  );
  const { course } = gradebook.value.course.settings;
  if (course !== undefined && !course.isLms && course.activities.length > 0) {
    const plan = await api(courseRoutes.getPlan({ id: classId }));
    if (!plan.ok) return plan;
    add(ARCHIVE_FILES.plan, strToU8(formatPlanFile(plan.value)));
  }
  const entries = listEntries(api, gradebook.value);
  for (const [index, { path, load }] of entries.entries()) {
    onProgress(index, entries.length);
    const content = await load();
    if (signal.aborted) return ok(null);
    if (!content.ok) return content;
    add(path, strToU8(JSON.stringify(content.value)));
  }
  const recordBytes = strToU8(JSON.stringify(withProductVersion(records.value)));
  add(ARCHIVE_FILES.records, recordBytes);
  zip.end();
  const file = new Blob(chunks, { type: 'application/zip' });
  const isLoadable =
    file.size <= ARCHIVE_LIMITS_MB.file * BYTES_PER_MB &&
    recordBytes.length <= ARCHIVE_LIMITS_MB.records * BYTES_PER_MB;
  return ok(signal.aborted ? null : { file, isLoadable });
}
