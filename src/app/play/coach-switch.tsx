import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { loadTranslations } from '#i18n';
import { lazyView } from '#ui';
import type { Game } from '../game/game.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import type { PlayScreenPaneId } from '../rack-room/view.ts';
import { useSettings } from '../services/services.ts';
import { ErrorBoundary } from '../shell/error-boundary.tsx';
import { parseEditorPlayMode } from '../store/custom-level-index.ts';
import { createStore, useStore } from '../store/external-store.ts';

const Coach = lazyView(async () => (await import('../coach/coach.tsx')).Coach);
const CaseCoach = lazyView(async () => {
  const [code] = await Promise.all([import('../coach/case-coach.tsx'), loadTranslations('game')]);
  return code.CaseCoach;
});

/** The game in which the trainee has asked for the coach. A request does not carry over to other games. */
const askedIn = createStore<WeakRef<Game> | null>(null);

const isCase = ({ session }: Game): boolean => session.level.setup.causes !== undefined;

/**
 * Returns the coach's state, its menu command and a toggle, or null in a skills test, a sandbox, the level
 * editor or a lab without a coach. In a case, the coach ignores the saved setting and appears only on request.
 */
export function useCoachToggle(game: Game) {
  const { session, isTrial } = game;
  const [{ coach }, change] = useSettings();
  const isAsked = useStore(askedIn)?.deref() === game;
  if (!game.aids.coach) return null;
  // Sandboxes have no solution to follow, and a level that is being edited does not have one yet.
  if (session.level.isTest === true || isTrial || parseEditorPlayMode(session.level.id) !== null) return null;
  if (isCase(game)) {
    const toggle = () => askedIn.set(isAsked ? null : new WeakRef(game));
    return { isOn: isAsked, label: isAsked ? 'coach:switchOff' : 'coach:ask', toggle } as const;
  }
  const isOn = coach === 'on' || (coach === 'level' && session.level.coach === 'on');
  const toggle = () => change({ coach: isOn ? 'off' : 'on' });
  return { isOn, label: isOn ? 'coach:switchOff' : 'coach:switchOn', toggle } as const;
}

/** Loads and renders the coach when it is turned on. */
export function LazyCoach(props: {
  readonly game: Game;
  readonly room: { readonly current: RoomHandle | null };
  readonly onView: (view: PlayScreenPaneId) => void;
}) {
  const { t } = useTranslation('coach');
  const coach = useCoachToggle(props.game);
  if (coach?.isOn !== true) return null;
  return (
    <ErrorBoundary name={t('title')}>
      <Suspense>
        {isCase(props.game) ? (
          <CaseCoach game={props.game} onClose={coach.toggle} />
        ) : (
          <Coach {...props} onClose={coach.toggle} />
        )}
      </Suspense>
    </ErrorBoundary>
  );
}

/** Asks once whether to turn on the coach, in levels that offer it. */
export function CoachOffer({ game }: { readonly game: Game }) {
  const { t } = useTranslation('coach');
  const [settings, change] = useSettings();
  const answer = (coach: 'on' | 'off') => {
    change({ coach });
    // The focused button is about to be removed, so move focus to the heading.
    document.querySelector('h1')?.focus();
  };
  const isOffered = game.aids.coach && game.session.level.coach === 'offered';
  if (!isOffered || isCase(game) || settings.coach !== 'level') return null;
  return (
    <p className="coach-offer" role="status">
      {t('offer')}{' '}
      <button
        type="button"
        className="app-button"
        data-size="small"
        data-kind="primary"
        onClick={() => answer('on')}
      >
        {t('accept')}
      </button>{' '}
      <button type="button" className="app-button" data-size="small" onClick={() => answer('off')}>
        {t('decline')}
      </button>
    </p>
  );
}
