/** Why a report has no run: none was open, it is withheld, it contains a name, or the user declined. */
export type RunOmission = 'none' | 'withheld' | 'personal' | 'declined';

export interface ReportedRun {
  readonly mode: string;
  /** A save file, which can be damaged. */
  readonly save: unknown;
  /** The command that made the engine throw. The save's log does not contain it. */
  readonly failedCommand?: unknown;
}

/** The file that **Report a problem** saves and `sim replay` opens. */
export interface ProblemReport {
  readonly format: 'cluster-room-problem';
  readonly version: 1;
  /** The product's version and build, such as `1.0.0+3f9a12bc`. */
  readonly product: string;
  /** The user agent string. */
  readonly browser: string;
  readonly language: string;
  /** The kind of screen. Its URL is left out, because it can contain a PIN or a token. */
  readonly screen: string;
  /** The message and the stack trace, or null if the report was not started from an error. */
  readonly error: string | null;
  readonly run: ReportedRun | { readonly omitted: RunOmission };
}
