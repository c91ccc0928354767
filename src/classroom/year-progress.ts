import { getYear, getYearScores, type World, type YearScores } from '#domain';
import { listYearStory, type StoryItem } from '#session';

/** Something that happened in a year, with the minutes of the downtime budget that it used. */
export interface YearEvent extends Pick<StoryItem, 'at' | 'minutes'> {
  readonly kind: Exclude<StoryItem['kind'], 'proposal'>;
}

/** The summary from which the instructor's pages draw a year without replaying it. */
export interface YearProgress extends YearScores {
  readonly quarter: number;
  /** The part of the design budget that was not spent, in dollars. */
  readonly savings: number;
  readonly events: readonly YearEvent[];
}

/** Trainees can see the projector, so a running year omits the faults that have had no effect yet. */
function toEvent(item: StoryItem, isOver: boolean): YearEvent | null {
  if (item.kind === 'change' && item.change.state === 'open') return null;
  if (item.kind === 'proposal' && item.minutes === 0) return null;
  if (item.kind === 'incident' && item.incident.isOpen && item.minutes === 0 && !isOver) return null;
  const isChange = item.kind === 'incident' && item.incident.source === 'change';
  const kind = item.kind === 'proposal' || isChange ? 'change' : item.kind;
  return { kind, at: item.at, minutes: Math.round(item.minutes * 10) / 10 };
}

export function getYearProgress(world: World): YearProgress {
  const isOver = world.goal.outcome !== 'running';
  const events = listYearStory(world).flatMap((item) => toEvent(item, isOver) ?? []);
  const { quarter, rules } = getYear(world);
  return { ...getYearScores(world), quarter, savings: rules.savings, events };
}
