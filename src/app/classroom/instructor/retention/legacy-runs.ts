import type { SeatLog } from '#api';
import { getDeskProgress, type LegacyActivity, type LegacyAttempt } from '#classroom';
import { openSave, type SaveFile, saveToRecordedRun } from '#session';
import { ArchiveError, toFileName } from './archive-files.ts';
import type { WorkbookAttempt } from './legacy-workbook.ts';

/** An attempt's file. It holds the server's log if the run could not be replayed. */
type AttemptFile = SaveFile | SeatLog;
/** One trainee's files, by attempt number. */
type SeatFiles = Map<number, AttemptFile>;

const PATH_PATTERN = /\/(\d+) ?(.*?) \((\d+)\)\.json$/;
/** Makes a run fail verification again. Its save was written without checking the hash. */
const MISMATCHED_HASH = '0'.repeat(16);

const isSave = (file: AttemptFile): file is SaveFile => 'format' in file;

/** The attempt files of one lab. */
export class LegacyLabFiles {
  private readonly unused = new Map<string, { readonly name: string; readonly files: SeatFiles }>();
  /** The level in one of the saves. */
  readonly played: LegacyActivity['played'];

  constructor(contentByPath: ReadonlyMap<string, unknown>) {
    for (const [path, content] of contentByPath) {
      const [, row = '', name = '', attempt] = PATH_PATTERN.exec(path) ?? [];
      const seat = this.unused.get(row) ?? { name, files: new Map() };
      this.unused.set(row, seat);
      seat.files.set(Number(attempt), content as AttemptFile);
    }
    const save = ([...contentByPath.values()] as AttemptFile[]).find(isSave);
    this.played = save && { seed: save.seed, level: save.level };
  }

  /** Returns the seed and the attempts of the trainee whom these workbook rows belong to. */
  take(name: string, rows: readonly WorkbookAttempt[]): { seed: number; attempts: LegacyAttempt[] } {
    // File names lack punctuation, so different trainees can share one.
    const namesakes = [...this.unused].filter(([, seat]) => seat.name === toFileName(name));
    const [key = '', seat] = namesakes.find(([, { files }]) => matches(files, rows)) ?? namesakes[0] ?? [];
    this.unused.delete(key);
    let seed = 0;
    const attempts = rows.map((row) => {
      const file = seat?.files.get(row.attempt);
      if (file === undefined) throw new ArchiveError();
      seed = isSave(file) ? file.seed : file.seat.seed;
      const content = isSave(file) ? readSave(file, row) : readLog(file);
      return { attempt: row.attempt, hints: row.hints, endedAt: row.endedAt, ...content };
    });
    return { seed, attempts };
  }
}

const matches = (files: SeatFiles, rows: readonly WorkbookAttempt[]): boolean =>
  files.size === rows.length &&
  rows.every(({ attempt, simulatedMinutes }) => {
    const file = files.get(attempt);
    if (file === undefined || !isSave(file)) return file !== undefined;
    return simulatedMinutes === null
      ? file.report === null
      : Math.abs(file.at / 60_000 - simulatedMinutes) < 0.01;
  });

function readLog({ state, entries }: SeatLog) {
  if (state === null) throw new ArchiveError();
  const { simVersion, earlier, now, hash } = state;
  return { run: { simVersion, earlier, now, hash, entries } };
}

/** Returns a save's run and, if the workbook has points for it, its result. The points are not recalculated. */
function readSave(save: SaveFile, { endedAt, points }: WorkbookAttempt) {
  const session = openSave(save, () => null);
  if (!session.ok) throw new ArchiveError();
  const run = saveToRecordedRun(save);
  if (points !== null)
    return { run, result: { points, progress: getDeskProgress(session.value), report: save.report } };
  return { run: endedAt === undefined ? run : { ...run, hash: MISMATCHED_HASH } };
}
