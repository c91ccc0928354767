import { serializeCanonical } from '#kernel';
import { nameFromId, type ServiceId } from '../core/ids.ts';
import type { World } from '../core/world.ts';
import { hasLostMail } from '../exchange/databases/recovery-status.ts';
import { areObjectivesMet } from './closing.ts';
import {
  availabilityOverHorizon,
  getLossWeightedUserCount,
  hasMailServiceStarted,
  lostUserMs,
  lostUserMsForEvs,
  timeAtRiskMs,
} from './downtime.ts';
import { gradeDiagnosis } from './incident/diagnosis.ts';
import { listNeglectedCauses } from './incident/ordered-repairs.ts';
import { awardMedal, type MedalMargins } from './medal.ts';
import { countOwnUsers } from './own-outages.ts';
import type { Assessment, DowntimeCauseRow, ScoreReport, SlaCreditBand } from './score-report.ts';
import { listServices } from './services/services.ts';

/** The scoring parameters that are not stored in the world. */
export interface ScoringParameters {
  readonly horizonMs: number;
  /** The unavoidable downtime (par) in user-ms, or null if unknown. */
  readonly floorUserMs: number | null;
  /** The medal margins. Defaults to those of the current rules. */
  readonly margins?: MedalMargins | undefined;
  /** The comparison with the reference solution. Without it, the medal depends on downtime and causes alone. */
  readonly assessment?: Assessment;
  /** Whether mail was lost, if that differs from the state of the stores. */
  readonly dataLoss?: boolean;
}

/**
 * Returns the SLA service credit band for an availability from 0 to 1. The thresholds are 99.9%, 99% and 95%.
 */
export function getSlaCreditBand(availability: number): SlaCreditBand {
  if (availability >= 0.999) return 0;
  if (availability >= 0.99) return 1;
  return availability >= 0.95 ? 2 : 3;
}

function listObjectiveResults({ goal: { objectives } }: World): ScoreReport['objectives'] {
  const unmet = objectives.flatMap(({ id, metAt }) => (metAt === null ? id : []));
  return objectives.map(({ id, metAt, after }) => ({
    id,
    metAtMs: metAt,
    ...(after.some((other) => unmet.includes(other)) ? { isBlocked: true as const } : {}),
  }));
}

/** Returns the report fields that only a case has. */
function getIncidentFields(world: World): Pick<ScoreReport, 'unfixedCauses' | 'diagnosis' | 'realTime'> {
  const { incident } = world.goal;
  if (incident === undefined) return {};
  const diagnosis = gradeDiagnosis(world);
  return {
    unfixedCauses: listNeglectedCauses(world).map(({ id }) => id),
    ...(diagnosis === null ? {} : { diagnosis }),
    ...(incident.isRealTime ? { realTime: true } : {}),
  };
}

/** A report row together with the service whose users were affected. */
export type EvsDowntimeRow = DowntimeCauseRow & { readonly evs: string };

/** Converts ledger intervals to rows. Adjacent intervals with the same service, kind and cause are merged. */
export function listDowntimeRows(world: World): readonly EvsDowntimeRow[] {
  const open = Object.entries(world.ledger.open).map(([evs, loss]) => ({ ...loss, evs, to: world.now }));
  const lines: EvsDowntimeRow[] = [];
  for (const loss of [...world.ledger.entries, ...open]) {
    const { evs, kind, cause, from, to } = loss;
    const userMs = getLossWeightedUserCount(loss) * (to - from);
    if (userMs === 0) continue;
    const incidentUserMs = kind === 'ownAction' ? userMs - countOwnUsers(loss) * (to - from) : 0;
    const line = { evs, kind, cause, ...toAmounts(userMs, incidentUserMs), fromMs: from, toMs: to };
    const before = lines.findLastIndex((other) => other.evs === evs);
    const last = lines[before];
    if (last !== undefined && canMerge(last, line))
      lines[before] = {
        ...last,
        toMs: to,
        ...toAmounts(last.userMs + userMs, (last.incidentUserMs ?? 0) + incidentUserMs),
      };
    else lines.push(line);
  }
  return lines;
}

const toAmounts = (userMs: number, incidentUserMs: number) =>
  incidentUserMs === 0 ? { userMs } : { userMs, incidentUserMs };

function canMerge(last: DowntimeCauseRow, next: DowntimeCauseRow): boolean {
  const isSameCause = serializeCanonical(last.cause) === serializeCanonical(next.cause);
  return last.toMs === next.fromMs && last.kind === next.kind && isSameCause;
}

/** Lists the existing services and any removed ones that have downtime in the ledger (E-69). */
function reportedServiceIds(world: World): readonly ServiceId[] {
  const entries = world.ledger.entries.map(({ evs }) => evs);
  return [...new Set([...listServices(world).map(({ id }) => id), ...entries])];
}

/** Builds the score report for the run so far. The rows in `causes` add up to exactly `lostUserMs`. */
export function buildScoreReport(world: World, input: ScoringParameters): ScoreReport {
  const lost = lostUserMs(world);
  const availability = availabilityOverHorizon(world, input.horizonMs);
  const byEvs = reportedServiceIds(world).map(
    (id) => [nameFromId(id), lostUserMsForEvs(world, id) / 60_000] as const,
  );
  const { assessment, margins } = input;
  // The engine does not know whether the reference solution leaves the same users down.
  const isCompleted = assessment?.usersDown === 0 && areObjectivesMet(world);
  const report = {
    outcome: isCompleted ? 'won' : world.goal.outcome,
    seed: world.seed,
    endedAtMs: world.goal.endedAt ?? world.now,
    lostUserMs: lost,
    lostUserMinutesByEvs: Object.fromEntries(byEvs),
    served: hasMailServiceStarted(world),
    availability,
    slaBand: getSlaCreditBand(availability),
    timeAtRiskMs: timeAtRiskMs(world),
    dataLoss: input.dataLoss ?? hasLostMail(world),
    causes: listDowntimeRows(world).map(({ evs: _evs, ...row }) => row),
    objectives: listObjectiveResults(world),
    floorUserMs: input.floorUserMs,
    ...(assessment === undefined ? {} : { assessment }),
    ...getIncidentFields(world),
    ...(world.goal.onYourOwn && { onYourOwn: world.goal.onYourOwn.aids }),
  };
  return { ...report, medal: awardMedal(report, margins) };
}
