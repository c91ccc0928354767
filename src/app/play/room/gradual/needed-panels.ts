import type { World } from '#domain';
import { computerState, countAllAffectedUsers, lostUserMs, rows } from '#domain/selectors';

/** The panels that a level can introduce, in their usual order. `outage` is the pager and the outage metrics. */
export const introducedPanels = ['objectives', 'speed', 'outage'] as const;

export type IntroducedPanel = (typeof introducedPanels)[number];

export interface RunState {
  readonly world: World;
  /** Whether the trainee has submitted a command and not undone it. */
  readonly hasActed: boolean;
  /** Whether the coach is giving instructions. */
  readonly isCoached: boolean;
  /** Whether the sidebar also holds the class panel, where a trainee can ask the instructor for help. */
  readonly hasClassPanel?: boolean;
}

const hasMetObjective = ({ goal }: World): boolean => goal.objectives.some(({ metAt }) => metAt !== null);

const hasHadOutage = (world: World): boolean => countAllAffectedUsers(world) > 0 || lostUserMs(world) > 0;

/** Each condition stays true as time advances, so a panel disappears again only after an undo. */
const isNeeded: Readonly<Record<IntroducedPanel, (run: RunState) => boolean>> = {
  objectives: ({ world, hasActed, isCoached, hasClassPanel = false }) =>
    hasClassPanel || !isCoached || hasActed || world.now > 0,
  speed: ({ world }) =>
    world.now > 0 ||
    hasMetObjective(world) ||
    hasHadOutage(world) ||
    rows(world, 'job').some(({ state }) => state === 'running') ||
    rows(world, 'node').some(({ id }) => ['starting', 'shuttingDown'].includes(computerState(world, id))),
  outage: ({ world }) => hasHadOutage(world),
};

/** Returns the panels that the trainee has needed so far in a run. */
export function listNeededPanels(run: RunState): readonly IntroducedPanel[] {
  return introducedPanels.filter((panel) => isNeeded[panel](run));
}
