/** The SCORM versions for which packages can be built. */
export type ScormVersion = '1.2' | '2004';

/** The API object that an LMS exposes on its window. All values are passed as strings. */
export type ScormApi = Readonly<Record<string, (...args: readonly string[]) => unknown>>;

/** The grade and completion status that are reported to the LMS. */
export interface ScormResult {
  /** From 0 to 100. */
  readonly grade: number;
  readonly status: 'incomplete' | 'passed' | 'failed';
  /**
   * Whether graded work is in progress. The attempt is then reported as incomplete, because an LMS reopens a
   * completed attempt without credit.
   */
  readonly isResumable?: boolean;
}

/** The method and data element names of one SCORM version. */
export interface ScormDialect {
  readonly api: string;
  readonly start: string;
  readonly get: string;
  readonly set: string;
  readonly commit: string;
  readonly end: string;
  /** Whether `end` lets the LMS complete the attempt by comparing the score with its pass mark. */
  readonly completesByPassMark: boolean;
  /**
   * The element and value that suspend the attempt. Without them, the next visit would start with no data.
   */
  readonly stay: readonly [name: string, value: string];
  /**
   * The element that is `ab-initio` on the first visit, when reading suspend data is an error. Null if this
   * version always allows the read.
   */
  readonly entry: string | null;
  readonly learner: string;
  readonly mode: string;
  readonly credit: string;
  /** The element that holds `passed` or `failed`. */
  readonly status: string;
  readonly grade: string;
  /** The element that holds the LMS's pass mark, and the factor that converts it to the range 0 to 100. */
  readonly passMark: readonly [name: string, factor: number];
  readonly kept: string;
  /** The maximum length of the suspend data. */
  readonly limit: number;
  readonly standing: (
    standing: ScormResult,
    sessionMs: number,
    hasScore: boolean,
  ) => Readonly<Record<string, string>>;
  /**
   * Temporary values that force a resend, for the elements that an LMS may send only when they change. `n`
   * stands for the index of an interaction.
   */
  readonly placeholders: Readonly<Record<string, (value: string) => string>>;
}

const twoDigits = (value: number): string => String(Math.floor(value)).padStart(2, '0');

export const SCORM_DIALECTS: Readonly<Record<ScormVersion, ScormDialect>> = {
  '1.2': {
    api: 'API',
    start: 'LMSInitialize',
    get: 'LMSGetValue',
    set: 'LMSSetValue',
    commit: 'LMSCommit',
    end: 'LMSFinish',
    completesByPassMark: true,
    stay: ['cmi.core.exit', 'suspend'],
    entry: null,
    learner: 'cmi.core.student_id',
    mode: 'cmi.core.lesson_mode',
    credit: 'cmi.core.credit',
    status: 'cmi.core.lesson_status',
    grade: 'cmi.core.score.raw',
    passMark: ['cmi.student_data.mastery_score', 1],
    kept: 'cmi.suspend_data',
    limit: 4096,
    standing: ({ grade, status, isResumable }, ms, hasScore) => ({
      'cmi.core.score.min': '0',
      'cmi.core.score.max': '100',
      ...(hasScore && { 'cmi.core.score.raw': String(grade) }),
      'cmi.core.lesson_status': isResumable ? 'incomplete' : status,
      'cmi.core.session_time': `${twoDigits(ms / 3_600_000).padStart(4, '0')}:${twoDigits((ms / 60_000) % 60)}:${twoDigits((ms / 1000) % 60)}`,
    }),
    placeholders: {
      // Moodle compares scores as numbers, so a different spelling is not enough.
      'cmi.core.score.raw': (score) => Math.abs(Number(score) - 0.01).toFixed(2),
      'cmi.core.lesson_status': (status) => (status === 'incomplete' ? 'browsed' : 'incomplete'),
      // A trailing separator is harmless, because readers skip the empty part after it.
      'cmi.suspend_data': (text) => `${text}.`,
      'cmi.interactions.n.id': (id) => `${id}-`,
      'cmi.interactions.n.type': () => 'performance',
      'cmi.interactions.n.correct_responses.0.pattern': () => '-',
      'cmi.interactions.n.weighting': () => '0',
      'cmi.interactions.n.student_response': () => '-',
      'cmi.interactions.n.result': () => 'neutral',
      'cmi.interactions.n.time': (time) => `${time}.01`,
    },
  },
  '2004': {
    api: 'API_1484_11',
    start: 'Initialize',
    get: 'GetValue',
    set: 'SetValue',
    commit: 'Commit',
    end: 'Terminate',
    completesByPassMark: false,
    stay: ['cmi.exit', 'suspend'],
    entry: 'cmi.entry',
    learner: 'cmi.learner_id',
    mode: 'cmi.mode',
    credit: 'cmi.credit',
    status: 'cmi.success_status',
    grade: 'cmi.score.raw',
    passMark: ['cmi.scaled_passing_score', 100],
    kept: 'cmi.suspend_data',
    limit: 64_000,
    standing: ({ grade, status, isResumable }, ms, hasScore) => ({
      'cmi.score.min': '0',
      'cmi.score.max': '100',
      ...(hasScore && {
        'cmi.score.raw': String(grade),
        'cmi.score.scaled': (grade / 100).toFixed(3),
      }),
      'cmi.completion_status': isResumable || status === 'incomplete' ? 'incomplete' : 'completed',
      'cmi.success_status': status === 'incomplete' ? 'unknown' : status,
      'cmi.session_time': `PT${Math.floor(ms / 1000)}S`,
    }),
    placeholders: {},
  },
};

/** The subset of `Window` that API discovery uses. */
interface WindowLike {
  readonly parent: WindowLike | null;
  readonly opener?: WindowLike | null;
}

/** The maximum number of nested frames to search for the API. */
const MAX_FRAME_DEPTH = 50;

/** Searches the parent frames and then the opener window for the API. Returns null if it is not found. */
export function findScormApi(page: WindowLike, name: string): ScormApi | null {
  return searchUpwards(page, name) ?? searchOpener(page, name);
}

function searchUpwards(page: WindowLike, name: string): ScormApi | null {
  let current = page;
  for (let count = 0; count < MAX_FRAME_DEPTH; count++) {
    const found = read(current, name) as ScormApi | undefined;
    if (found !== undefined && found !== null) return found;
    const parent = read(current, 'parent') as WindowLike | undefined;
    if (parent === undefined || parent === null || parent === current) return null;
    current = parent;
  }
  return null;
}

function searchOpener(page: WindowLike, name: string): ScormApi | null {
  let current = page;
  for (let count = 0; count < MAX_FRAME_DEPTH; count++) {
    const opener = read(current, 'opener') as WindowLike | undefined;
    if (opener !== undefined && opener !== null) return searchUpwards(opener, name);
    const parent = read(current, 'parent') as WindowLike | undefined;
    if (parent === undefined || parent === null || parent === current) return null;
    current = parent;
  }
  return null;
}

/** Reads a window's property. Returns undefined if that throws, as it does for a cross-origin window. */
function read(current: WindowLike, key: string): unknown {
  try {
    return (current as unknown as Readonly<Record<string, unknown>>)[key];
  } catch {
    return undefined;
  }
}
