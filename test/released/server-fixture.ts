import type { ClassRecord, DeskOverview } from '#classroom';
import type { Solution } from '../support/class/solution.ts';

/** `center.json`: the credentials for a release's `classes.db`, and the results that the release reported. */
export interface ServerFixture {
  readonly recordedAt: number;
  readonly password: string;
  readonly signingKey: string;
  readonly class: ClassRecord;
  readonly desks: readonly DeskOverview[];
  readonly sitting: ClassRecord;
  /** Seat tokens by name. */
  readonly tokens: Readonly<Record<string, string>>;
  /** The commands that complete the unfinished class runs and the unfinished exam lab. */
  readonly remaining: { readonly class: Solution; readonly lab: Solution };
  /** A question that all candidates left unanswered. */
  readonly missedQuestion: string;
  readonly certificateCode: string;
}
