import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { lazyView } from '#ui';
import type { Game } from '../game/game.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import type { View } from '../rack-room/view.ts';
import { useSettings } from '../services/services.ts';
import { ErrorBoundary } from '../shell/error-boundary.tsx';
import { workshopOf } from '../store/own-levels.ts';

const Coach = lazyView(async () => (await import('../coach/coach.tsx')).Coach);

/** Whether the coach helps in this level, and the way to change that. Null where there is none, as in a test of skill. */
export function useCoach({ session, isTrial }: Game): { readonly isOn: boolean; toggle(): void } | null {
  const [{ coach }, change] = useSettings();
  const isOn = coach === 'on' || (coach === 'level' && session.level.coach === 'on');
  // In the rooms of the editor nobody knows the way: it is just being made. Where something is tried there is none.
  if (session.level.isTest === true || isTrial || workshopOf(session.level.id) !== null) return null;
  return { isOn, toggle: () => change({ coach: isOn ? 'off' : 'on' }) };
}

/** The coach, if he is wanted; in a level that offers him, the question. */
export function CoachPlace(props: {
  readonly game: Game;
  readonly room: { readonly current: RoomHandle | null };
  readonly onView: (view: View) => void;
}) {
  const { t } = useTranslation('coach');
  const coach = useCoach(props.game);
  if (coach?.isOn !== true) return null;
  return (
    <ErrorBoundary name={t('title')}>
      <Suspense>
        <Coach {...props} onClose={coach.toggle} />
      </Suspense>
    </ErrorBoundary>
  );
}

/** Asks once whether the coach shall come. */
export function CoachOffer({ game }: { readonly game: Game }) {
  const { t } = useTranslation('coach');
  const [settings, change] = useSettings();
  const answer = (coach: 'on' | 'off') => {
    change({ coach });
    // The question goes, and with it the button that had the focus.
    document.querySelector('h1')?.focus();
  };
  if (game.session.level.coach !== 'offered' || settings.coach !== 'level') return null;
  return (
    <p className="app-notice coach-offer" role="status">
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
