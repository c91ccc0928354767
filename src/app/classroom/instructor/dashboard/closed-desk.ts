import type { ClassSnapshot } from '#api';
import {
  type AttemptResult,
  adjustPolicy,
  type DeskOverview,
  type GradedDesk,
  type GradingPolicy,
  getCutoff,
  type LabResult,
} from '#classroom';
import { getDeskRecord } from './desk-record.ts';

/** A desk in a lab that is closed or due. */
export interface ClosedDesk {
  /** The desk as of its graded attempt. While it `isOpen`, this is its run in progress. */
  readonly shown: DeskOverview;
  readonly graded: AttemptResult | undefined;
  /** Whether an extension, a report or a verification can still change the grade. */
  readonly isOpen: boolean;
  /** The current attempt, if the trainee has worked on it since their cutoff. */
  readonly practice: AttemptResult | undefined;
  readonly results: readonly LabResult[];
}

/** Returns when a course's lab was closed or became due, or undefined while it is open. */
export function findPassedCutoff({ class: { settings }, clock }: ClassSnapshot): number | undefined {
  const cutoff = settings.parent && getCutoff(settings.grading ?? {});
  return cutoff !== undefined && cutoff <= clock ? cutoff : undefined;
}

function findPractice({ attempts, acted, results }: GradedDesk, cutoff: number): AttemptResult | undefined {
  const current = attempts.at(-1);
  if (current?.row == null) return undefined;
  const recorded = results
    .flatMap(({ cell }) => cell?.attempts ?? [])
    .find(({ attempt }) => attempt === current.attempt);
  if (recorded?.ungraded === 'closed' || recorded?.ungraded === 'overdue') return current;
  if (recorded !== undefined && recorded.ending !== 'unfinished') return undefined;
  // A run can also make progress while its trainee only waits.
  const hasAdvanced =
    recorded?.row != null && (current.row.met > recorded.row.met || current.row.outcome !== 'running');
  return hasAdvanced || (acted ?? 0) > cutoff ? current : undefined;
}

/** Separates what was graded at a desk from what its trainee has done since. */
export function describeClosedDesk(desk: GradedDesk, policy: GradingPolicy, clock: number): ClosedDesk {
  const { results } = desk;
  const { graded, isPending } = getDeskRecord(desk);
  const policies = [policy, ...results.map(({ grade }) => adjustPolicy(policy, grade.history?.at(-1)))];
  const cutoff = Math.max(...policies.map((one) => getCutoff(one) ?? 0));
  const hasEnded = graded !== undefined && desk.row?.outcome !== 'running';
  if (isPending || (cutoff > clock && !hasEnded))
    return { shown: desk, graded, isOpen: true, practice: undefined, results };
  const shown = {
    ...desk,
    row: graded?.row ?? null,
    doubt: graded === undefined ? desk.doubt : null,
    hints: graded?.hints ?? 0,
    attempts: graded === undefined ? [] : [graded],
  };
  return { shown, graded, isOpen: false, practice: findPractice(desk, cutoff), results };
}
