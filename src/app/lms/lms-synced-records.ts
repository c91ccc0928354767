import {
  computePackageResult,
  hasFinalPass,
  type LmsPackageConfig,
  listCondensedRuns,
  packValue,
  type ScormResult,
  toCompactRun,
} from '#lms';
import { pickScripts, type SaveFile, type SaveFileV1, saveToRecordedRun } from '#session';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';
import { isGradedRunInProgress, type StoredRun } from '../platform/store/runs.ts';
import type { ExamRecord } from '../study/exam/exam-record.ts';
import { meetsPassingScore } from '../study/exam/passing-score.ts';
import { GRADES_KEY, parseGradeRecord } from './package-attempt.ts';
import { packFiles, toFilesKey } from './suspended-files.ts';

/** Matches the storage keys that are synced to the LMS. */
const SYNCED_KEY = /^(?:grades|settings|progress|exam:.*|(?:run|exam-room):.*)$/;
const RUN_KEY = /^(?:run|exam-room):/;

interface SyncedRecord {
  readonly value: unknown;
  /** A fingerprint that changes when the trainee acts, but not when time merely advances. */
  readonly fingerprint: string;
  /** The cached packed forms of the value, most complete first. Empty if the value cannot be packed. */
  packed?: readonly string[];
}

type KeyedRecord = readonly [key: string, record: SyncedRecord];

const getWorkspace = (run: unknown) => ((run as StoredRun).save as Partial<SaveFile>).workspace;

/** The saved records that are synced to the LMS, and the result that is derived from them. */
export class LmsSyncedRecords {
  private readonly records = new Map<string, SyncedRecord>();

  /**
   * Packed runs that failed to replay, by key. They stay in the suspend data until a new run replaces them.
   */
  private readonly unreadable = new Map<string, string>();

  static async read(
    store: KeyValueStore,
    unreadable: Readonly<Record<string, string>> = {},
  ): Promise<LmsSyncedRecords> {
    const records = new LmsSyncedRecords();
    for (const key of await store.keys())
      if (SYNCED_KEY.test(key)) records.update(key, await store.read(key));
    for (const [key, part] of Object.entries(unreadable)) records.unreadable.set(key, part);
    return records;
  }

  /** Updates a record. Returns true if anything other than the elapsed time has changed. */
  update(key: string, value: unknown): boolean {
    if (!SYNCED_KEY.test(key)) return false;
    this.unreadable.delete(key);
    this.unreadable.delete(toFilesKey(key));
    const before = this.records.get(key);
    if (value === undefined) return this.records.delete(key);
    const fingerprint = fingerprintOf(key, value);
    this.records.set(key, { value, fingerprint });
    return before?.fingerprint !== fingerprint;
  }

  /**
   * Returns the records packed for the suspend data, most important first. `required` lists the runs needed
   * to resume, with null for any that cannot be packed. `isCondensed` is true if the latest run is a challenge
   * whose editing history was left out, and `hasLocalFiles` if a required run's files were.
   *
   * @param space the number of characters that are available for the parts and their separators
   */
  packed(space: number): {
    readonly parts: readonly string[];
    readonly required: readonly (string | null)[];
    readonly isCondensed: boolean;
    readonly hasLocalFiles: boolean;
  } {
    const runs = this.runs().filter(([key]) => !this.unreadable.has(key));
    const others = [...this.records]
      .filter(([key]) => !RUN_KEY.test(key))
      .sort(([a], [b]) => Number(b === GRADES_KEY) - Number(a === GRADES_KEY));
    const required = runs.filter(([key], index) => index === 0 || key.startsWith('exam-room:'));
    const optional = runs.slice(1).filter((run) => !required.includes(run));
    const chosen = new Map<string, string>();
    let left = space;
    const choose = (key: string, part: string) => {
      chosen.set(key, part);
      if (part.length < left) left -= part.length + 1;
    };
    const addRecord = ([key, record]: KeyedRecord) => {
      record.packed ??= pack(key, record.value);
      const part = record.packed.find(({ length }) => length < left) ?? record.packed.at(-1);
      if (part !== undefined) choose(key, part);
    };
    /** Returns whether all of the run's files fit. */
    const addFiles = ([key, { value }]: KeyedRecord): boolean => {
      const workspace = getWorkspace(value);
      const forms = workspace === undefined ? [] : packFiles(key, workspace);
      const part = forms.find(({ length }) => length < left);
      if (part !== undefined) choose(toFilesKey(key), part);
      return part === forms[0];
    };
    [...others, ...required].forEach(addRecord);
    const hasLocalFiles = required.map(addFiles).includes(false);
    optional.forEach(addRecord);
    optional.forEach(addFiles);
    return {
      parts: [...chosen.values(), ...this.unreadable.values()],
      required: required.map(([key]) => chosen.get(key) ?? null),
      isCondensed: runs.slice(0, 1).some(([key, { packed }]) => chosen.get(key) !== packed?.[0]),
      hasLocalFiles,
    };
  }

  /** Returns the learner's grade and status for the package. */
  result(lmsPackage: LmsPackageConfig): ScormResult {
    const { exam, version } = lmsPackage;
    if (exam !== null)
      return { ...examResult(this.pastAttempts(exam)), isResumable: Boolean(this.exam(exam)?.running) };
    const grades = parseGradeRecord(this.records.get(GRADES_KEY)?.value);
    // SCORM 1.2 has a single status, so staying open would withdraw a final pass for as long as the run lasts.
    const canStayOpen = grades.policy === 2 && (version === '2004' || !hasFinalPass(lmsPackage, grades));
    const isResumable = canStayOpen && this.runs().some(([, { value }]) => isGradedRunInProgress(value));
    return { ...computePackageResult(lmsPackage, grades), isResumable };
  }

  /** Returns an exam's graded attempts, oldest first. */
  pastAttempts(exam: string): ExamRecord['past'] {
    return this.exam(exam)?.past ?? [];
  }

  private exam(id: string): Partial<ExamRecord> | undefined {
    return this.records.get(`exam:${id}`)?.value as Partial<ExamRecord> | undefined;
  }

  private runs(): readonly KeyedRecord[] {
    const when = ([, { value }]: KeyedRecord) => (value as StoredRun).updatedAt;
    return [...this.records].filter(([key]) => RUN_KEY.test(key)).sort((a, b) => when(b) - when(a));
  }
}

function examResult(past: ExamRecord['past']): ScormResult {
  const best = past.toSorted((a, b) => b.points - a.points)[0];
  if (best === undefined) return { grade: 0, status: 'incomplete' };
  return { grade: best.points / 10, status: meetsPassingScore(best) ? 'passed' : 'failed' };
}

function pack(key: string, value: unknown): readonly string[] {
  if (!RUN_KEY.test(key)) return [packValue([key, value])];
  const { save, outcome, hints, joined, isGraded } = value as StoredRun & {
    readonly save: SaveFile | SaveFileV1;
  };
  // An imported save from the first release cannot be replayed from suspend data, so it stays in this browser.
  if (save.version === 1) return [];
  const compact = toCompactRun(save, save.base?.history && saveToRecordedRun(save));
  // With its scores, a submitted design does not have to be tested again on another computer.
  const rest = { outcome, hints, isGraded, scores: save.report?.design };
  return [
    ...(compact === null ? [] : [packValue([key, compact, { ...rest, joined }])]),
    ...listCondensedRuns(save).map((run) => packValue([key, run, { ...rest, joined: [] }])),
  ];
}

function fingerprintOf(key: string, value: unknown): string {
  if (RUN_KEY.test(key)) {
    const { save, outcome, hints } = value as StoredRun;
    const { log, takenBack, world, workspace } = save as Partial<SaveFile>;
    // A draft changes with every key press, so it waits like the elapsed time.
    const scripts = workspace === undefined ? [] : pickScripts(workspace).files;
    return JSON.stringify([log?.length, takenBack, outcome, hints, world?.goal.wrapUpFrom, scripts]);
  }
  if (!key.startsWith('exam:')) return JSON.stringify(value);
  const { running, past } = value as Partial<ExamRecord>;
  return JSON.stringify([running?.sitting, past]);
}
