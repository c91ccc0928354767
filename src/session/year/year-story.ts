import {
  type AnnouncedChange,
  assessRequest,
  type BudgetEntry,
  findRequestOfIncident,
  getYear,
  hasRequest,
  type IncidentStatus,
  listBudgetEntries,
  listYearIncidents,
  type Proposal,
  type RequestAssessment,
  type World,
} from '#domain';
import { hours } from '#kernel';
import { sumOf } from '../scoring/allowances.ts';

/** The cause of an outage that no incident or change accounts for. */
type UnlistedCause = 'ownWork' | 'fullLogDrive' | 'other';

/** One thing that happened in a year, with the minutes of the downtime budget that it used. */
export type StoryEvent = {
  readonly id: string;
  readonly at: number;
  readonly minutes: number;
  /** Present for a change request, and for an incident that followed from one. */
  readonly assessment?: RequestAssessment;
} & (
  | { readonly kind: 'incident'; readonly incident: IncidentStatus }
  | { readonly kind: 'change'; readonly change: AnnouncedChange }
  | { readonly kind: 'proposal'; readonly proposal: Proposal }
  | { readonly kind: UnlistedCause }
);

/** An event with the downtime that it caused. */
export type StoryItem = StoryEvent & { readonly entries: readonly BudgetEntry[] };

/** Outages that are at most this far apart belong to the same piece of work. */
const SAME_WORK_MS = hours(6);

const toCost = (entries: readonly BudgetEntry[]) => ({
  entries,
  minutes: sumOf(entries.map(({ minutes }) => minutes)),
});

const assess = (proposal: Proposal | undefined) =>
  proposal !== undefined && hasRequest(proposal) && { assessment: assessRequest(proposal) };

function groupByTime(entries: readonly BudgetEntry[], kind: UnlistedCause): readonly StoryItem[] {
  const groups: BudgetEntry[][] = [];
  for (const entry of entries.toSorted((a, b) => a.from - b.from)) {
    const group = groups.at(-1);
    if (group?.some(({ to }) => entry.from - to <= SAME_WORK_MS)) group.push(entry);
    else groups.push([entry]);
  }
  return groups.map((group) => {
    const at = group[0]?.from ?? 0;
    return { id: `${kind}:${at}`, at, ...toCost(group), kind };
  });
}

/** Lists what has happened so far and the change that is announced, in order. The minutes add up to the downtime. */
export function listYearStory(world: World): readonly StoryItem[] {
  const entries = listBudgetEntries(world);
  const getFault = ({ cause }: BudgetEntry) => (cause.kind === 'fault' ? cause.fault : null);
  const costOf = (id: string) => toCost(entries.filter((entry) => getFault(entry) === id));
  const events: readonly StoryItem[] = [
    ...listYearIncidents(world).map((incident): StoryItem => {
      const { id, at } = incident;
      const proposal = findRequestOfIncident(world, incident);
      return { id, at, ...costOf(id), kind: 'incident', incident, ...assess(proposal) };
    }),
    ...getYear(world).proposals.map((proposal): StoryItem => {
      const { id, at, request } = proposal;
      const work = entries.filter(
        ({ cause }) => cause.kind === 'command' && request?.commands.includes(cause.seq),
      );
      return {
        id: request?.isRevised ? `${id}:${at}` : id,
        at,
        ...toCost(work),
        kind: 'proposal',
        proposal,
        ...assess(proposal),
      };
    }),
    // The electrician's work appears as an incident once it has begun.
    ...getYear(world)
      .changes.filter(({ kind, state }) => kind !== 'powerWork' || state === 'open')
      .map((change): StoryItem => {
        const { id, dueAt: at } = change;
        return { id, at, ...costOf(id), kind: 'change', change };
      }),
  ];
  const rest = entries.filter((entry) => !events.some((event) => event.entries.includes(entry)));
  const filledAt = world.events.flatMap(({ type, at }) => (type === 'exchange.logDriveFull' ? at : []));
  const getCause = ({ cause, from }: BudgetEntry): UnlistedCause => {
    if (cause.kind === 'command') return 'ownWork';
    return filledAt.some((at) => at <= from && from <= at + SAME_WORK_MS) ? 'fullLogDrive' : 'other';
  };
  const unlisted = [...new Set(rest.map(getCause))].flatMap((kind) =>
    groupByTime(
      rest.filter((entry) => getCause(entry) === kind),
      kind,
    ),
  );
  return [...events, ...unlisted].toSorted((a, b) => a.at - b.at);
}
