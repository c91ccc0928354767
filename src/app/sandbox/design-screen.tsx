import { useCallback, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { closeAndArchiveRun, openSandboxGame, tabHandoverCount } from '../game/active-game.ts';
import { OpenInOtherTabNotice } from '../play/other-tab.tsx';
import { GameLayout } from '../play/room-screen.tsx';
import { hrefOf } from '../routes/route.ts';
import { type DesignId, toSandboxLevelId } from '../routes/sandbox-designs.ts';
import { SaveErrorPage } from '../saves/save-error-page.tsx';
import { useServices } from '../services/services.ts';
import { LoadingScreen } from '../shell/loading-screen.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { useStore } from '../store/external-store.ts';
import { createDesignText } from './design-text.ts';
import { createDesignLevel, SANDBOX_SEED } from './designs/design-level.ts';
import { FailureTestButton } from './failure-test-button.tsx';
import { FaultPanel } from './fault-panel.tsx';
import { SaveAsLabPanel } from './lab/save-as-lab-panel.tsx';
import { RewindPanel } from './rewind-panel.tsx';
import { SkipPanel } from './skip-panel.tsx';
import './sandbox-panels.css';

/** Opens a design in the rack room, or explains why its saved run cannot be opened. */
export function DesignScreen({ design }: { readonly design: DesignId }) {
  const { t } = useTranslation('sandbox');
  const services = useServices();
  const levelId = toSandboxLevelId(design);
  const [attempt, setAttempt] = useState(0);
  const handovers = useStore(tabHandoverCount);
  const entry = useResolvedValue(async () => {
    // Only the current language is loaded, so store its text under the key that every language falls back to.
    const level = createDesignLevel(design, { en: createDesignText(design, t) });
    return openSandboxGame(services, level, SANDBOX_SEED);
  }, `${attempt}/${handovers}`);
  const reopen = useCallback(() => setAttempt((count) => count + 1), []);
  const restart = () => void closeAndArchiveRun(services, levelId).then(reopen);
  if (entry?.kind === 'otherTab') return <OpenInOtherTabNotice levelId={levelId} onLockAcquired={reopen} />;
  if (entry?.kind === 'saveProblem')
    return <SaveErrorPage levelId={levelId} error={entry.error} save={entry.save} onRestart={restart} />;
  if (entry?.kind !== 'game') return <LoadingScreen />;
  const { game } = entry;
  return (
    <GameLayout
      game={game}
      onRestart={restart}
      goal={
        <section className="goal sandbox-goal" aria-label={t('title')}>
          <p className="goal-title">{t(`design.${design}.title`)}</p>
          <a className="app-button" data-size="small" href={hrefOf({ screen: 'sandbox', design: null })}>
            {t('changeDesign')}
          </a>
          <p className="goal-next">{t(`design.${design}.suggestion`)}</p>
        </section>
      }
      aside={<FaultPanel game={game} />}
      afterInspector={
        <>
          <FailureTestButton game={game} />
          <SkipPanel game={game} />
          <RewindPanel game={game} />
          <SaveAsLabPanel game={game} />
        </>
      }
    />
  );
}
