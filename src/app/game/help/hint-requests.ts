import { canPlanHelp, type ObjectiveView } from '#session';
import { createStore, type Store } from '../../platform/store/external-store.ts';
import type { Game } from '../game.ts';

/** The hints that the trainee has asked for, besides the counts that are stored with the run. */
export interface HintRequests {
  /** The number of hints that are shown while no objective is open: in a wrap-up, a year or a sandbox. */
  readonly general: Store<number>;
  /**
   * The work for which the third hint was requested. The hint stays with it, so that the next problem is the
   * trainee's to find again. It is null from the request until Help has found an action.
   */
  readonly subject: Store<string | null>;
  /** The objective that the trainee last asked about (H7). */
  readonly focus: Store<string | null>;
}

/** The key under which the hints of a wrap-up are counted. No objective can have this ID. */
const WRAP_UP_KEY = '/wrap-up';

const requests = new WeakMap<Game, HintRequests>();

export function getHintRequests(game: Game): HintRequests {
  const found = requests.get(game) ?? {
    general: createStore(0),
    subject: createStore<string | null>(null),
    focus: createStore<string | null>(null),
  };
  requests.set(game, found);
  return found;
}

export const listOpenObjectives = ({ director }: Game): readonly ObjectiveView[] =>
  director.objectives().filter(({ state, isUndone }) => state === 'open' || isUndone);

/** Returns the one objective whose hints are shown: the last one asked about, or else the first that has any. */
export function findFocus(game: Game): string | null {
  const open = listOpenObjectives(game).filter(({ hintsShown }) => hintsShown > 0);
  return (
    (
      open.find(({ id }) => id === getHintRequests(game).focus.get()) ??
      open.find(({ isUndone }) => !isUndone)
    )?.id ?? null
  );
}

/** While an earlier objective needs work, a later one must not suggest letting the simulation run. */
export const isActionable = ({ director }: Game, { id, progress, isUndone }: ObjectiveView): boolean =>
  isUndone || !progress.isAwaited || id === director.current()?.id;

/** The third hint needs a plan. A year has none, because its consultant is the paid answer. */
export const countGeneralHints = ({ session }: Game): number => (canPlanHelp(session) ? 3 : 2);

/** Reveals hints up to `count`, for an objective or, if it is null, for the run as a whole. */
export function revealHints(game: Game, view: ObjectiveView | null, count: number): void {
  const { general, subject, focus } = getHintRequests(game);
  subject.set(null);
  focus.set(view?.id ?? null);
  if (view !== null)
    for (let shown = view.hintsShown; shown < count; shown++) game.director.revealHint(view.id);
  else {
    general.set(count);
    if (game.can.objectives) game.director.revealUpTo(WRAP_UP_KEY, count);
  }
}
