import type { ModuleScreen } from 'virtual:learning-path';
import { type DeskOverview, type Gradebook, isUnfinished, type VoteCounts } from '#classroom';
import { t } from '#i18n';

/** A row of a bar chart. */
export interface Tally {
  readonly id: string;
  readonly label: string;
  readonly count: number;
  readonly isHighlighted?: boolean;
  /** An explanation below the label. */
  readonly note?: string | undefined;
}

export const sumCounts = (tallies: readonly Tally[]): number =>
  tallies.reduce((sum, { count }) => sum + count, 0);

/** Counts the items that have the same ID, and lists the most frequent first. */
export function countById<Item extends { readonly id: string }>(items: readonly Item[]) {
  const counted = new Map<string, Item & { readonly count: number }>();
  for (const item of items) counted.set(item.id, { ...item, count: (counted.get(item.id)?.count ?? 0) + 1 });
  return [...counted.values()].toSorted((a, b) => b.count - a.count);
}

/** Counts the desks that are working on each objective, wrapping up or finished. */
export function tallyObjectives(
  desks: readonly Pick<DeskOverview, 'row'>[],
  titles: Readonly<Record<string, string>>,
): readonly Tally[] {
  const rows = desks.flatMap(({ row }) => row ?? []);
  const running = rows.filter(({ outcome }) => outcome === 'running');
  const countAt = (id: string | null) => running.filter(({ objective }) => objective === id).length;
  const finished = rows.length - running.length;
  return [
    ...Object.entries(titles).map(([id, label]) => ({ id: `objective ${id}`, label, count: countAt(id) })),
    { id: 'wrapUp', label: t('courses:live.wrapUp'), count: countAt(null) },
    { id: 'finished', label: t('presenter:progress.finished'), count: finished, isHighlighted: true },
  ];
}

/** Counts the trainees who have yet to start a quiz or exam, are taking it or have finished it. */
export function tallySubmissions({ activities, rows }: Gradebook, activityId: string): readonly Tally[] {
  const index = activities.findIndex(({ id }) => id === activityId);
  const cells = rows.filter(({ hasJoined }) => hasJoined).map((row) => row.cells[index]);
  const started = cells.filter((cell) => cell?.exam !== undefined);
  const working = started.filter(isUnfinished).length;
  const counts = [
    ['notStarted', cells.length - started.length],
    ['working', working],
    ['finished', started.length - working],
  ] as const;
  return counts.map(([id, count]) => ({
    id,
    label: t(`presenter:progress.${id}`),
    count,
    isHighlighted: id === 'finished',
  }));
}

/** Returns the number of votes for each of a prediction's options, in order. */
export function listVotes(counts: VoteCounts, moduleId: string, screen: ModuleScreen): readonly number[] {
  const own = counts.filter((one) => one.module === moduleId && one.screen === screen.id);
  return screen.question?.options.map(({ id }) => own.find(({ choice }) => choice === id)?.votes ?? 0) ?? [];
}
