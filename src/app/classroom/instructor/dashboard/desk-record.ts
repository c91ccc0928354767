import type { LabResults } from '#api';
import { type AttemptResult, type GradedDesk, getCountedAttempt } from '#classroom';

interface DeskRecord {
  /** Every attempt, oldest first. Those that the gradebook lists are as it has them. */
  readonly attempts: readonly AttemptResult[];
  readonly graded: AttemptResult | undefined;
  /** Whether the desk's work is still being verified. It then has no attempts. */
  readonly isPending: boolean;
}

/** Returns a desk's attempts. If the members of a team have different grades, the highest is the team's. */
export function getDeskRecord({ attempts: live, results, isVerifying }: GradedDesk): DeskRecord {
  const cells = results.flatMap(({ cell }) => cell ?? []);
  const [cell] = cells.toSorted((a, b) => (b.percent ?? -1) - (a.percent ?? -1));
  const graded = cell && getCountedAttempt(cell);
  if (cells.some((one) => one.isVerifying) || (isVerifying && graded === undefined))
    return { attempts: [], graded: undefined, isPending: true };
  const byNumber = new Map([...live, ...(cell?.attempts ?? [])].map((one) => [one.attempt, one]));
  return { attempts: [...byNumber.values()].sort((a, b) => a.attempt - b.attempt), graded, isPending: false };
}

export const countPendingDesks = ({ desks }: LabResults): number =>
  desks.filter((desk) => getDeskRecord(desk).isPending).length;
