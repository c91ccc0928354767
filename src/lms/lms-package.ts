import type { GradingVersion } from '#exam';
import type { ScormVersion } from './scorm-api.ts';

/** The settings of a lab in a package. An absent aid is available. */
export interface PackageLabSettings {
  /** The lab's share of the score, relative to the other labs. The default is 1, and 0 means ungraded. */
  readonly weight?: number | undefined;
  /** The maximum number of graded runs in one LMS attempt. */
  readonly attempts?: number | undefined;
  readonly hints?: boolean | undefined;
  readonly answerHint?: boolean | undefined;
  readonly coach?: boolean | undefined;
  readonly clusterView?: boolean | undefined;
  readonly onYourOwn?: boolean | undefined;
  readonly realTime?: boolean | undefined;
  /** Whether all of a trainee's graded runs have the same seed. */
  readonly fixedSeed?: boolean | undefined;
}

/** The contents of a package that was built from a course plan or a module. */
export interface PackageOutline {
  /** Titles by language code. */
  readonly titles: Readonly<Record<string, string>>;
  /** The IDs of the learning path steps, in order. */
  readonly steps: readonly string[];
  /** Settings by level ID. */
  readonly labs: Readonly<Record<string, PackageLabSettings>>;
}

/** A SCORM package's configuration, which is stored in the page's `data-lms` attribute. */
export interface LmsPackageConfig {
  readonly version: ScormVersion;
  /** The IDs of the package's levels. Empty for an exam package. */
  readonly levels: readonly string[];
  readonly exam: string | null;
  /** The score from 0 to 100 that passes the exam, unless the LMS specifies one. */
  readonly passMark?: number;
  /** Whether the exam can be taken only once in each LMS attempt. */
  readonly isOneSitting?: boolean;
  /** The grading policy of new LMS attempts. The default is 1. */
  readonly grading?: GradingVersion;
  /** The language of the text that instructors see in the LMS. The default is English. */
  readonly language?: string;
  readonly outline?: PackageOutline;
}
