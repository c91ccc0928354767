import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { lazyView } from '#ui';
import type { Game } from '../../../game/game.ts';
import { countGeneralHints, getHintRequests, listOpenObjectives } from '../../../game/help/hint-requests.ts';
import { getLocalizedLevelText } from '../../../game/level-text.ts';
import { useThrottledWorld } from '../../../game/use-frame.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import type { HintsProps } from './hints.tsx';
import './hints.css';

const Hints = lazyView(async () => (await import('./hints.tsx')).Hints);

/** Loads the hints when the first one is requested. The live region must exist before that. */
export function LazyHints(props: HintsProps) {
  return (
    <div aria-live="polite" className="hints">
      <Suspense>{props.count > 0 && <Hints {...props} />}</Suspense>
    </div>
  );
}

/** Shows the hints of a wrap-up, a year or a sandbox, where no objective is open. */
export function GeneralHints({ game }: { readonly game: Game }) {
  const { t, i18n } = useTranslation(['hints', 'room']);
  const { general } = getHintRequests(game);
  const count = useStore(general);
  const world = useThrottledWorld(game.session);
  const isShown = count > 0 && world.goal.outcome === 'running' && listOpenObjectives(game).length === 0;
  const text = getLocalizedLevelText(game.session.level, i18n.language, world);
  return (
    <section className="side-part general-hints" aria-label={t('title')} data-shown={isShown}>
      <LazyHints
        game={game}
        view={null}
        text={text}
        count={isShown ? count : 0}
        total={countGeneralHints(game)}
      />
      {isShown && (
        <ActionButton size="small" kind="quiet" onPress={() => general.set(0)}>
          {t('room:objectives.hideHints')}
        </ActionButton>
      )}
    </section>
  );
}
