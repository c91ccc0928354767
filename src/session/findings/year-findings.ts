import {
  awardDowntimeMedal,
  getRepairDays,
  getYear,
  getYearScores,
  hasRequest,
  isAnsweredWell,
  listYearLapses,
  type World,
  YEAR_MS,
  type YearLapse,
} from '#domain';
import { listYearStory } from '../year/year-story.ts';
import { getFindingId } from './finding-id.ts';
import type { Finding, Subject } from './finding-types.ts';

/** A year's findings restate its records, so they need no replay. */
const createFinding = (subject: Subject, rank: Finding['rank'], at: number | null): Finding => ({
  ...subject,
  id: getFindingId(subject),
  rank,
  status: 'mistake',
  at,
  action: null,
  claims: [],
});

const isGrave = ({ kind }: YearLapse) => kind === 'usersDown' || kind === 'lostMail';

function toFinding(world: World, lapse: YearLapse): Finding {
  const { rules } = getYear(world);
  const create = (at: number | null = null, days = 0) =>
    createFinding({ kind: 'yearLapse', lapse, days }, isGrave(lapse) ? 'conduct' : 'handover', at);
  switch (lapse.kind) {
    case 'lateRepair':
      return create(lapse.incident.at, getRepairDays(rules));
    case 'backupGap':
      return create(lapse.gap.from, rules.backupDays);
    case 'missedChange':
      return create(lapse.change.dueAt);
    case 'unsafeAct':
      return create(lapse.act.at);
    default:
      return create();
  }
}

/** Lists the costliest outages, up to the one without which the year would have met its target. */
function listOutages(world: World): readonly Finding[] {
  if (awardDowntimeMedal(world) === 'gold') return [];
  const { downtimeMinutes, targetMinutes } = getYearScores(world);
  const findings: Finding[] = [];
  let excess = downtimeMinutes - targetMinutes;
  for (const item of listYearStory(world).toSorted((a, b) => b.minutes - a.minutes)) {
    if (excess <= 0 || item.minutes === 0) break;
    // The test of a change that was needed and well timed is not a mistake.
    if (item.kind === 'proposal' && hasRequest(item.proposal) && isAnsweredWell(item.proposal)) continue;
    excess -= item.minutes;
    const { entries, ...outage } = item;
    findings.push(createFinding({ kind: 'yearOutage', outage }, 'downtime', entries[0]?.from ?? item.at));
  }
  return findings;
}

/** Lists the findings of a year so far. Users left down and lost mail precede downtime, and the other lapses follow. */
export function listYearFindings(world: World): readonly Finding[] {
  // Money and weaknesses count only as they are at the end of the year.
  const lapses = listYearLapses(world).filter(
    ({ kind }) => world.now >= YEAR_MS || (kind !== 'overspending' && kind !== 'weakness'),
  );
  return [
    ...lapses.filter(isGrave).map((lapse) => toFinding(world, lapse)),
    ...listOutages(world),
    ...lapses.filter((lapse) => !isGrave(lapse)).map((lapse) => toFinding(world, lapse)),
  ];
}
