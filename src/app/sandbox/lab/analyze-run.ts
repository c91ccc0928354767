import { MIN_LAB_DEADLINE_MS } from '#authoring';
import type { World } from '#domain';
import { isWindowsRunning, rows } from '#domain/selectors';
import { DAY_MS, MINUTE_MS, ms } from '#kernel';
import type { Session } from '#session';
import { listFaultCauses } from './fault-causes.ts';
import type { LabCause, UngradedCause } from './lab-cause.ts';
import { listMistakeCauses } from './mistake-causes.ts';
import { rankCauses } from './rank-causes.ts';

/** The time between the present and the start of the lab, in which the latest fault shows its symptoms. */
export const SETTLE_MS = 20 * MINUTE_MS;
/** A level cannot start during an operation. This limits the wait for one, such as a long database repair. */
const MAX_SETTLE_MS = DAY_MS;

/** The lab that a sandbox run would become. */
export interface RunAnalysis {
  /** A copy of the run, advanced to the start of the lab. */
  readonly session: Session;
  /** The world before the first cause, which trainees must restore. */
  readonly healthy: World;
  /** The root causes, and then the additional problems, each oldest first. */
  readonly causes: readonly LabCause[];
  readonly ungraded: readonly UngradedCause[];
}

const worldOf = (session: Session): World => session.frame().world;
const copyOf = (session: Session): Session => session.fork(worldOf(session).now);
const isBusy = (world: World): boolean => rows(world, 'job').some(({ state }) => state === 'running');

/** Decides which of a run's active faults and mistakes can become the causes of a lab. Does not change the run. */
export function analyzeRun(run: Session): RunAnalysis {
  const session = settle(run);
  const start = worldOf(session);
  const later = copyOf(session);
  later.advanceTo(ms(start.now + MIN_LAB_DEADLINE_MS));
  const worlds = { start, unattended: worldOf(later) };
  const found = [...listFaultCauses(run, worlds), ...listMistakeCauses(run, worlds)];
  const graded = found
    .filter((one) => 'fixed' in one)
    .toSorted((a, b) => a.before.events.length - b.before.events.length);
  const [causes, guessable] = graded.every(({ isGuessable }) => isGuessable) ? [[], graded] : [graded, []];
  const ungraded = [
    ...found.filter((one) => 'reason' in one),
    ...guessable.map(({ summary }) => ({ summary, reason: 'guessable' }) as const),
  ];
  return {
    session,
    healthy: causes[0]?.before ?? worldOf(run),
    causes: rankCauses(run, start, causes),
    ungraded,
  };
}

/** Lists the servers that have been stopped since before the first cause. No objective restores them. */
export const listUngradedStoppedServers = ({ healthy, session }: RunAnalysis): readonly string[] =>
  rows(healthy, 'node')
    .filter(({ id }) => !isWindowsRunning(healthy, id) && !isWindowsRunning(worldOf(session), id))
    .map(({ name }) => name);

/** Advances a copy of the run to a full minute at which the symptoms have appeared and no operation is running. */
function settle(run: Session): Session {
  const session = copyOf(run);
  const from = Math.ceil(worldOf(run).now / MINUTE_MS) * MINUTE_MS;
  for (let waited = SETTLE_MS; waited <= MAX_SETTLE_MS; waited += SETTLE_MS) {
    const wasBusy = isBusy(worldOf(session));
    session.advanceTo(ms(from + waited));
    // An operation that has only just finished might still be running on another seed.
    if (!wasBusy && !isBusy(worldOf(session))) break;
  }
  return session;
}
