import { getYearScores, listYearLapses, QUARTER_MS, type World, type YearLapse } from '#domain';
import { t } from '#i18n';
import { formatMinutes } from '../shell/design-scores-text.ts';
import { getBudgetTone } from './budget-meter.tsx';
import type { StoryLine } from './story-text.ts';
import { formatDay, getYearVerdict } from './year-text.ts';

/** A statement in the conversation at a review. */
export interface Remark {
  readonly speaker: 'customer' | 'trainee';
  readonly text: string;
}

const customer = (text: string): Remark => ({ speaker: 'customer', text });

/** The customer asks about the longest outage, or else about a failure that caused none. */
function listMemory(lines: readonly StoryLine[]): readonly Remark[] {
  const [worst] = lines.filter(({ minutes }) => minutes >= 1).toSorted((a, b) => b.minutes - a.minutes);
  const line =
    worst ??
    lines.findLast(({ kind, isPlanned, harm }) => kind === 'incident' && !isPlanned && harm === 'none');
  if (line === undefined) return [customer(t('year:reaction.quiet'))];
  const memory = worst === undefined ? 'survived' : worst.harm === 'brief' ? 'brief' : 'outage';
  const values = { minutes: formatMinutes(Math.round(line.minutes)), day: formatDay(line.noticedAt) };
  return [
    customer(
      t(`year:reaction.${line.kind === 'ownWork' || line.kind === 'proposal' ? 'ownWork' : memory}`, values),
    ),
    { speaker: 'trainee', text: [`${line.title}.`, ...line.notes].join(' ') },
  ];
}

/** Says what the customer has learned about a breach of the contract since `from`. */
function describeComplaint(lapse: YearLapse, from: number): readonly string[] {
  if (lapse.kind === 'lostMail') return [t('year:reaction.lostMail')];
  if (lapse.kind === 'backupGap' && lapse.gap.to >= from)
    return [t('year:reaction.backupGap', { day: formatDay(lapse.gap.from) })];
  if (lapse.kind === 'missedChange' && lapse.change.dueAt >= from) return [t('year:reaction.missedChange')];
  return lapse.kind === 'lateRepair' && (lapse.incident.repairedAt ?? from) >= from
    ? [t('year:reaction.lateRepair')]
    : [];
}

const outlooks = { good: 'onTrack', warning: 'ahead', alarm: 'spent' } as const;

/** Returns the conversation about the last quarter, or about the whole year once it is over. */
export function listRemarks(world: World, lines: readonly StoryLine[]): readonly Remark[] {
  const scores = getYearScores(world);
  const ending = world.goal.outcome === 'running' ? null : getYearVerdict(world);
  if (ending === null && world.now < QUARTER_MS)
    return [customer(t('year:reaction.welcome', { target: scores.targetMinutes }))];
  const from = ending === null ? world.now - QUARTER_MS : 0;
  const lapses = listYearLapses(world);
  const complaints = new Set(lapses.flatMap((lapse) => describeComplaint(lapse, from)));
  const verdict =
    ending === 'met' && lapses.length > 0
      ? 'metWithLapses'
      : (ending ?? outlooks[getBudgetTone(scores, world.now)]);
  return [
    ...listMemory(lines.filter(({ noticedAt }) => noticedAt >= from)),
    customer([t(`year:reaction.${verdict}`), ...complaints].join(' ')),
  ];
}
