import { useEffect } from 'react';
import { createPagerCard, translateFor } from '#content';
import type { World } from '#domain';
import { isWrappingUp } from '#domain/selectors';
import { t, translate } from '#i18n';
import { isWorkUnfinished } from '#session';
import type { Game } from '../../game/game.ts';
import { clearNotices, showNotice } from '../messages/notices.ts';
import { describeWrapUp } from './incident/wrap-up-text.ts';

/**
 * Shows a notice when a failure slows the game to normal speed. The notice names the symptom, never the
 * cause. Clears all notices on unmount.
 */
export function useSlowdownNotice(game: Game): void {
  useEffect(() => {
    const stop = game.pacer.onSlowedDown((failure) => {
      const { world } = game.session.frame();
      // Do not replace the notice that announces the wrap-up.
      if (world.goal.wrapUpFrom === world.now) return;
      const what =
        createPagerCard(failure, translateFor(world, translate))?.title ?? t('room:play.somethingFailed');
      showNotice('warning', t('room:play.slowedDown', { what }));
    });
    return () => {
      stop();
      clearNotices();
    };
  }, [game]);
}

/** Shows a notice when the objectives are met and the wrap-up begins. */
export function useWrapUpNotice(game: Game): void {
  useEffect(
    () =>
      game.session.subscribe(({ events, jump }) => {
        if (jump || !events.some(({ type }) => type === 'incident.resolved')) return;
        const isUnfinished = isWorkUnfinished(game.session);
        const holds = (later: World) =>
          isWrappingUp(later) && isWorkUnfinished(game.session) === isUnfinished;
        if (isUnfinished) showNotice('warning', t('incident:wrapUp.unfinished'), holds);
        else showNotice('done', `${t('incident:wrapUp.title')} ${describeWrapUp(game)}`, holds);
      }),
    [game],
  );
}
