import { useEffect } from 'react';
import { pagerCard } from '#content';
import { t, translate } from '#i18n';
import type { Game } from '../game/game.ts';
import { forgetNotices, notify } from '../rack-room/notices.ts';

/** Says why time has come down to its real pace: what can be noticed in the room, never the cause. A room that is left takes its answers with it. */
export function useRunNotices(game: Game): void {
  useEffect(() => {
    const stop = game.pacer.onSlowedDown((failure) => {
      const what = pagerCard(failure, translate)?.title ?? t('room:play.somethingFailed');
      notify('warning', t('room:play.slowedDown', { what }));
    });
    return () => {
      stop();
      forgetNotices();
    };
  }, [game]);
}
