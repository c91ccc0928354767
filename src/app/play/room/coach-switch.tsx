import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { getLevelActivity } from '#session';
import { lazyView } from '#ui';
import type { Game } from '../../game/game.ts';
import { useSettings } from '../../platform/services.ts';
import { createStore, type Store, useStore } from '../../platform/store/external-store.ts';
import { readSessionValue, writeSessionValue } from '../../platform/store/session-value.ts';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import type { PlayScreenPaneId } from '../rack-room/view.ts';

const Coach = lazyView(async () => (await import('../coach/coach.tsx')).Coach);
const CaseCoach = lazyView(async () => (await import('../coach/case-coach.tsx')).CaseCoach);

const requestByGame = new WeakMap<Game, Store<boolean | null>>();

/** Returns the trainee's answer for a run. It survives a reload, but does not carry over to another level or seed. */
function getRequestStore(game: Game): Store<boolean | null> {
  const known = requestByGame.get(game);
  if (known !== undefined) return known;
  const key = `coach:${game.mode}:${game.key}:${game.session.seed}`;
  const saved = readSessionValue(key);
  const store = createStore(typeof saved === 'boolean' ? saved : null);
  store.subscribe(() => writeSessionValue(key, store.get()));
  requestByGame.set(game, store);
  return store;
}

/** Returns whether the trainee wants the coach in this run, or null if they have not said so, and a setter. */
function useRequest(game: Game) {
  const store = getRequestStore(game);
  return [useStore(store), store.set] as const;
}

/**
 * Returns the coach's state, its menu command and a toggle, or null if the mode or the level has no coach. In
 * a case and in a level that only offers it, the coach ignores the saved setting and appears only on request.
 */
export function useCoachToggle(game: Game) {
  const { session } = game;
  const [{ coach }, change] = useSettings();
  const [isAsked, setAsked] = useRequest(game);
  const style = getLevelActivity(session.level).coach;
  if (!game.can.coach || style === 'none' || session.level.isTest === true) return null;
  if (style === 'questions' || session.level.coach === 'offered') {
    const isOn = isAsked === true;
    return {
      isOn,
      label: isOn ? 'room:coach.switchOff' : 'room:coach.guide',
      toggle: () => setAsked(!isOn),
    } as const;
  }
  const isOn = coach === 'on' || (coach === 'level' && session.level.coach === 'on');
  const toggle = () => change({ coach: isOn ? 'off' : 'on' });
  return { isOn, label: isOn ? 'room:coach.switchOff' : 'room:coach.guide', toggle } as const;
}

/** Loads and renders the coach when it is turned on. */
export function LazyCoach(props: {
  readonly game: Game;
  readonly room: { readonly current: RoomHandle | null };
  readonly isSimple: boolean;
  readonly onView: (view: PlayScreenPaneId) => void;
}) {
  const { t } = useTranslation('room');
  const coach = useCoachToggle(props.game);
  if (coach?.isOn !== true) return null;
  return (
    <ErrorBoundary name={t('coach.title')}>
      <Suspense>
        {getLevelActivity(props.game.session.level).coach === 'questions' ? (
          <CaseCoach game={props.game} onClose={coach.toggle} />
        ) : (
          <Coach {...props} onClose={coach.toggle} />
        )}
      </Suspense>
    </ErrorBoundary>
  );
}
