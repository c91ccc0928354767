import {
  type AnnouncedChange,
  type BudgetEntry,
  getYear,
  type IncidentStatus,
  listBudgetEntries,
  listYearIncidents,
  type Proposal,
  type World,
} from '#domain';
import { hours } from '#kernel';
import { sumOf } from '../scoring/allowances.ts';

/** One thing that happened in a year, with the minutes of the downtime budget that it used. */
export type StoryItem = { readonly id: string; readonly at: number; readonly minutes: number } & (
  | { readonly kind: 'incident'; readonly incident: IncidentStatus }
  | { readonly kind: 'change'; readonly change: AnnouncedChange }
  | { readonly kind: 'proposal'; readonly proposal: Proposal }
  /** An outage that the trainee's commands caused, or one that has no single cause, such as a full log drive. */
  | { readonly kind: 'ownWork' | 'other' }
);

/** Outages that are at most this far apart belong to the same piece of work. */
const SAME_WORK_MS = hours(6);

const sumMinutes = (entries: readonly BudgetEntry[]): number => sumOf(entries.map(({ minutes }) => minutes));

function groupByTime(entries: readonly BudgetEntry[], kind: 'ownWork' | 'other'): readonly StoryItem[] {
  const groups: BudgetEntry[][] = [];
  for (const entry of entries.toSorted((a, b) => a.from - b.from)) {
    const group = groups.at(-1);
    if (group?.some(({ to }) => entry.from - to <= SAME_WORK_MS)) group.push(entry);
    else groups.push([entry]);
  }
  return groups.map((group) => {
    const at = group[0]?.from ?? 0;
    return { id: `${kind}:${at}`, at, minutes: sumMinutes(group), kind };
  });
}

/** Lists what has happened so far and the change that is announced, in order. The minutes add up to the downtime. */
export function listYearStory(world: World): readonly StoryItem[] {
  const entries = listBudgetEntries(world);
  const getFault = ({ cause }: BudgetEntry) => (cause.kind === 'fault' ? cause.fault : null);
  const minutesOf = (id: string) => sumMinutes(entries.filter((entry) => getFault(entry) === id));
  const events: readonly StoryItem[] = [
    ...listYearIncidents(world).map((incident): StoryItem => {
      const { id, at } = incident;
      return { id, at, minutes: minutesOf(id), kind: 'incident', incident };
    }),
    ...getYear(world).proposals.map(
      (proposal): StoryItem => ({ id: proposal.id, at: proposal.at, minutes: 0, kind: 'proposal', proposal }),
    ),
    // The electrician's work appears as an incident once it has begun.
    ...getYear(world)
      .changes.filter(({ kind, state }) => kind !== 'powerWork' || state === 'open')
      .map((change): StoryItem => {
        const { id, dueAt: at } = change;
        return { id, at, minutes: minutesOf(id), kind: 'change', change };
      }),
  ];
  const rest = entries.filter((entry) => !events.some(({ id }) => id === getFault(entry)));
  return [
    ...events,
    ...groupByTime(
      rest.filter(({ cause }) => cause.kind === 'command'),
      'ownWork',
    ),
    ...groupByTime(
      rest.filter(({ cause }) => cause.kind !== 'command'),
      'other',
    ),
  ].toSorted((a, b) => a.at - b.at);
}
