import type { ScormVersion } from './scorm-api.ts';

/** A SCORM package's configuration, which is stored in the page's `data-lms` attribute. */
export interface LmsPackageConfig {
  readonly version: ScormVersion;
  /** The IDs of the graded levels. Empty for an exam package. */
  readonly levels: readonly string[];
  readonly exam: string | null;
  /** The score from 0 to 100 that passes the exam, unless the LMS specifies one. */
  readonly passMark?: number;
}
