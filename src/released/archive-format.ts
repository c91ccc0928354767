/*
 * The files of the `archive` folder, which `scripts/release/archive-release.ts` writes. A file never changes after it
 * is written. Levels and questions are addressed by a digest of their JSON, so releases share what is unchanged.
 */
import type { ExamQuestion, QuestionBank } from '#exam';
import type { Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import type {
  continueSession,
  createSession,
  MedalCriteria,
  openSave,
  RunSnapshot,
  SaveError,
} from '#session';

/** The engine API of a release. Its sessions must not be used outside this folder. */
export interface ArchivedEngine {
  readonly createSession: typeof createSession;
  readonly continueSession: typeof continueSession;
  readonly openSave: typeof openSave;
  medalCriteria(level: CompiledLevel, seed: number): MedalCriteria;
}

/** The module that contains the engine and the levels of the first release. */
export interface FirstRelease {
  /** Replays one of that release's saves. */
  liveThrough(save: unknown): Result<RunSnapshot, SaveError>;
}

/** The contents of a release, as the digests of data files. */
export interface ReleaseIndex {
  /** The `CompiledLevel` of each built-in level and performance task, by ID. */
  readonly levels: Readonly<Record<string, string>>;
  /** The `QuestionIndex`. */
  readonly questionIndex: string;
  /** The `QuestionPack` files that together contain the release's questions. */
  readonly questionPacks: readonly string[];
}

/** A release's question bank and its retired questions. */
export interface ReleasedQuestions<Question = ExamQuestion> {
  readonly questions: Omit<QuestionBank, 'items'> & { readonly items: readonly Question[] };
  readonly retired?: readonly Question[];
}

/** Has a digest in place of each question. */
export type QuestionIndex = ReleasedQuestions<string>;

/** The questions that a release added or edited, by digest. They share a file because they compress well together. */
export type QuestionPack = Readonly<Record<string, ExamQuestion>>;

export const archiveFileNames = {
  firstRelease: 'rules-9.js',
  engine: (commit: string) => `engine-${commit}.js`,
  index: (commit: string) => `index-${commit}.bin`,
  /** All `.bin` files are gzipped JSON. Some web servers would send a `.gz` file with a `Content-Encoding`. */
  data: (digest: string) => `${digest}.bin`,
};

/** Converts each question, and preserves the order of all keys. */
export function mapQuestions<From, To>(
  { questions, retired }: ReleasedQuestions<From>,
  convert: (question: From) => To,
): ReleasedQuestions<To> {
  return {
    questions: { ...questions, items: questions.items.map(convert) },
    ...(retired && { retired: retired.map(convert) }),
  };
}
