import type { World } from '#domain';
import {
  type ConditionProgress,
  findDelegation,
  getConditionProgress,
  isDelegationOffered,
  isObjectiveUnlocked,
  isUndone,
  listVisibleMissingParts,
  listWork,
  type MissingPart,
  type StepCondition,
} from '#domain/selectors';
import { ms, type SimTime } from '#kernel';
import type { ObjectiveDisplayData } from '#levels';
import { getWorldAtLogStart } from './initial-world.ts';
import type { Session } from './session-types.ts';

/** An objective's status as shown to the trainee. */
export interface ObjectiveView {
  readonly id: string;
  readonly state: 'met' | 'open' | 'later';
  /** The simulated time at which the objective was met, or null if it has not been met. */
  readonly metAtMs: number | null;
  /** Whether the trainee has undone a standing objective that was met. */
  readonly isUndone: boolean;
  /** The number of hints revealed so far, out of `hints`. */
  readonly hintsShown: number;
  readonly hints: number;
  /** The objective's condition. */
  readonly need: StepCondition;
  readonly progress: ConditionProgress;
  /** What an open or undone objective lacks. In a case, nothing that could reveal the cause is included. */
  readonly missing: readonly MissingPart[];
  /** Whether the trainee has asked for the missing parts, which counts as a hint. */
  readonly isMissingRevealed: boolean;
  /** The objective's steps, in order. Empty if it is not divided into steps. */
  readonly steps: readonly StepView[];
  /** Whether the coach states only the goal until the trainee asks for help. */
  readonly isSolo: boolean;
  /** Null unless a colleague offers to help, is at work, or has left a mistake. */
  readonly colleague: ColleagueView | null;
}

interface ColleagueView {
  readonly state: 'offered' | 'working' | 'flawed';
  readonly stepsDone: number;
  readonly steps: number;
}

/** The status of an objective step. It reverts to incomplete if its condition stops being true. */
export interface StepView {
  readonly id: string;
  readonly isDone: boolean;
  readonly solo?: true | undefined;
  readonly need: StepCondition;
  readonly progress: ConditionProgress;
}

/** Tracks objective progress and reveals hints one at a time. Hints do not affect the medal. */
export interface ObjectiveTracker {
  objectives(): readonly ObjectiveView[];
  /** Returns the objective to work on, or null if all are met. */
  current(): ObjectiveView | null;
  /** Reveals the objective's next hint. Returns false if there are no more. */
  revealHint(objective: string): boolean;
  revealMissingParts(objective: string): void;
  /** Reveals the hints that a teammate has seen. The arguments are an entry of their `shown`. */
  revealUpTo(key: string, count: number): void;
  subscribe(listener: () => void): () => void;
  /** Returns the number of revealed hints per objective, for storing with the run. */
  shown(): Readonly<Record<string, number>>;
}

/** The key under which the request for an objective's missing parts is stored with the hints. */
const getMissingKey = (objective: string): string => `${objective}/missing`;

/** A colleague's mistake has hints of its own, which are counted separately. */
const getHintKey = (world: World, objective: string): string =>
  findDelegation(world, objective)?.state === 'flawed' ? `${objective}/mistake` : objective;

/** Creates a tracker for a session. `hintCounts` restores the hints revealed before the run was saved. */
export function createObjectiveTracker(
  session: Session,
  hintCounts: Readonly<Record<string, number>> = {},
): ObjectiveTracker {
  const revealed = new Map(Object.entries(hintCounts));
  const listeners = new Set<() => void>();
  const objectivesById = new Map(session.level.objectives.map((objective) => [objective.id, objective]));
  let last: { readonly world: World; readonly views: readonly ObjectiveView[] } | null = null;
  const worldCache = new Map<SimTime, World>();
  /**
   * Returns the world just before `at`. This excludes all commands issued at `at`, of which there can be many
   * while the game is paused.
   */
  const worldBefore = (at: SimTime): World => {
    const world =
      worldCache.get(at) ?? (at === 0 ? getWorldAtLogStart(session) : session.worldAt(ms(at - 1)));
    worldCache.set(at, world);
    return world;
  };
  const views = () => {
    const { world } = session.frame();
    if (last?.world !== world)
      last = { world, views: objectiveViews(world, revealed, objectivesById, worldBefore) };
    return last.views;
  };
  const reveal = (key: string, count: number) => {
    revealed.set(key, count);
    last = null;
    for (const listener of [...listeners]) listener();
  };
  return {
    objectives: views,
    current: () => selectCurrent(views()),
    revealHint: (objective) => {
      const key = getHintKey(session.frame().world, objective);
      const next = (revealed.get(key) ?? 0) + 1;
      if (next > (objectivesById.get(objective)?.hints ?? 0)) return false;
      reveal(key, next);
      return true;
    },
    revealMissingParts: (objective) => reveal(getMissingKey(getHintKey(session.frame().world, objective)), 1),
    revealUpTo: (key, count) => {
      if (count > (revealed.get(key) ?? 0)) reveal(key, count);
    },
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    shown: () => Object.fromEntries(revealed),
  };
}

/** Returns the first open objective, unless it only requires waiting while an earlier one needs work again. */
function selectCurrent(views: readonly ObjectiveView[]): ObjectiveView | null {
  const open = views.find(({ state }) => state === 'open') ?? null;
  return open?.progress.isAwaited ? (views.find((view) => view.isUndone) ?? open) : open;
}

function objectiveViews(
  world: World,
  revealed: ReadonlyMap<string, number>,
  objectivesById: ReadonlyMap<string, ObjectiveDisplayData>,
  worldBefore: (at: SimTime) => World,
): readonly ObjectiveView[] {
  const { objectives } = world.goal;
  const met = new Map(objectives.flatMap(({ id, metAt }) => (metAt === null ? [] : [[id, metAt]])));
  // A group that is being moved is offline for a moment, which is no reason for a warning.
  const isMoving =
    objectives.some(isUndone) && listWork(world).some(({ kind }) => kind === 'online' || kind === 'offline');
  return objectives.map((objective) => {
    const needsWork = isUndone(objective) && !isMoving;
    const { id, metAt, after, predicate } = objective;
    const { hints = 0, steps = [], isSolo = false } = objectivesById.get(id) ?? {};
    const isOpen = metAt === null && isObjectiveUnlocked(world, objective);
    // Repair progress is measured against the state when the objective opened.
    const opened = () => worldBefore(ms(Math.max(0, ...after.map((other) => met.get(other) ?? 0))));
    const before = isOpen ? opened : () => world;
    return withColleague(world, {
      id,
      state: metAt !== null ? 'met' : isOpen ? 'open' : 'later',
      metAtMs: metAt,
      isUndone: needsWork,
      hintsShown: Math.min(revealed.get(getHintKey(world, id)) ?? 0, hints),
      hints,
      need: predicate,
      progress: getConditionProgress(world, predicate, before),
      missing: isOpen || needsWork ? listVisibleMissingParts(world, objective) : [],
      isMissingRevealed: revealed.has(getMissingKey(getHintKey(world, id))),
      steps: steps.map((step) => {
        const progress = getConditionProgress(world, step.need, before);
        return { ...step, progress, isDone: progress.done === progress.wanted };
      }),
      isSolo,
      colleague: null,
    });
  });
}

const NO_PROGRESS: ConditionProgress = { done: 0, wanted: 1, parts: [], isAwaited: false };

/** Once a colleague has taken over, the checklist is hidden, because it would point to their mistake. */
function withColleague(world: World, view: ObjectiveView): ObjectiveView {
  const delegation = findDelegation(world, view.id);
  if (delegation === undefined) return view;
  const { state, stepsDone, script } = delegation;
  const progress = { stepsDone, steps: script?.steps.length ?? 0 };
  if (isDelegationOffered(world, delegation))
    return { ...view, colleague: { state: 'offered', ...progress } };
  if (state === 'unasked' || state === 'done') return view;
  const missing = state === 'working' ? [] : view.missing;
  return { ...view, steps: [], progress: NO_PROGRESS, missing, colleague: { state, ...progress } };
}
