/** How an import combines a file's value with the browser's. `merge-records.ts` implements these rules. */
export type RecordMerge =
  | 'keepOwn'
  | 'newerCard'
  | 'allAnswers'
  | 'allFindings'
  | 'allIds'
  | 'furtherQuiz'
  | 'furtherTests'
  | 'allAttempts'
  | 'validEvidence';

/** These rules need the application's services, so `import-progress.ts` applies them. */
type ServiceMerge =
  'unchangedSettings' | 'bestResults' | 'addLevel' | 'archiveOther' | 'addToArchive' | 'continuedRun';

type KeyRule =
  | {
      /** The progress file's field. `study` holds each value under its storage key. */
      readonly field: 'settings' | 'progress' | 'levels' | 'runs' | 'archivedRuns' | 'study';
      readonly merge: RecordMerge | ServiceMerge;
      /** A SCORM package reports this value as a grade, so it never takes it from a file. */
      readonly isExamData?: true;
    }
  | { readonly field: null; readonly reason: 'token' | 'classServer' | 'lms' | 'derived' | 'thisBrowser' };

/**
 * Every key in the browser's store. A name that ends with a colon is a prefix. The progress file and the copy on
 * disk contain the keys that have a `field`. Writing a key that is not listed here raises an error.
 */
export const storeKeys = {
  settings: { field: 'settings', merge: 'unchangedSettings' },
  progress: { field: 'progress', merge: 'bestResults' },
  'level:': { field: 'levels', merge: 'addLevel' },
  'run:': { field: 'runs', merge: 'archiveOther' },
  'set-aside:': { field: 'archivedRuns', merge: 'addToArchive' },
  'submitted-design:': { field: 'study', merge: 'keepOwn' },
  'seat-files:': { field: 'study', merge: 'keepOwn' },
  'cluster:': { field: 'study', merge: 'keepOwn' },
  'sandbox-origin': { field: 'study', merge: 'keepOwn' },
  practice: { field: 'study', merge: 'newerCard' },
  'study:history': { field: 'study', merge: 'allAnswers' },
  'study:findings': { field: 'study', merge: 'allFindings' },
  'study:placement': { field: 'study', merge: 'furtherQuiz' },
  'study:quiz': { field: 'study', merge: 'furtherQuiz' },
  'study:quiz-settings': { field: 'study', merge: 'keepOwn' },
  'study:assessments': { field: 'study', merge: 'furtherTests' },
  'performance-tasks': { field: 'study', merge: 'allIds' },
  'task-run:': { field: 'study', merge: 'continuedRun' },
  'exam:': { field: 'study', merge: 'allAttempts', isExamData: true },
  'exam-room:': { field: 'study', merge: 'continuedRun', isExamData: true },
  'evidence:': { field: 'study', merge: 'validEvidence', isExamData: true },

  trainer: { field: null, reason: 'token' },
  'seat:': { field: null, reason: 'token' },
  'seat-request:': { field: null, reason: 'token' },
  'held:': { field: null, reason: 'token' },
  'exam-locks': { field: null, reason: 'token' },
  'seat-messages:': { field: null, reason: 'classServer' },
  'held-paper:': { field: null, reason: 'classServer' },
  'held-room:': { field: null, reason: 'classServer' },
  'last-course': { field: null, reason: 'classServer' },
  grades: { field: null, reason: 'lms' },
  lms: { field: null, reason: 'lms' },
  'own-levels': { field: null, reason: 'derived' },
  'design-scores': { field: null, reason: 'derived' },
  'disk-copy': { field: null, reason: 'thisBrowser' },
} as const satisfies Readonly<Record<string, KeyRule>>;

export type StoreKeyName = keyof typeof storeKeys;

/** Returns a key's row, or null if the table does not list it. */
export function findKeyRule(key: string): KeyRule | null {
  const name = Object.hasOwn(storeKeys, key) ? key : key.slice(0, key.indexOf(':') + 1);
  return Object.hasOwn(storeKeys, name) ? storeKeys[name as StoreKeyName] : null;
}

export const isExportedKey = (key: string): boolean => (findKeyRule(key)?.field ?? null) !== null;
