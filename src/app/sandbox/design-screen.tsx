import { useCallback, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { createSession, DESIGN_SEED } from '#session';
import { openSandboxGame, tabHandoverCount } from '../game/active-game.ts';
import { archiveLevelRun, replaceLevelRun } from '../game/level-runs.ts';
import { SaveErrorPage } from '../game/saves/save-error-page.tsx';
import { hrefOf } from '../platform/routes/route.ts';
import {
  CHALLENGE_DESIGN,
  type DesignId,
  type SandboxId,
  toSandboxLevelId,
} from '../platform/routes/sandbox-designs.ts';
import { useServices } from '../platform/services.ts';
import { useStore } from '../platform/store/external-store.ts';
import { OpenInOtherTabNotice } from '../play/room/other-tab.tsx';
import { GameLayout } from '../play/room/room-screen.tsx';
import { LoadingScreen } from '../shell/loading-screen.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { ChallengeGoal, NoChallengeDesign, openChallengeDesign } from './challenge-design.tsx';
import { createDesignText } from './design-text.ts';
import { createDesignLevel, SANDBOX_SEED } from './designs/design-level.ts';
import { FailureTestButton } from './failure-test-button.tsx';
import { FaultPanel } from './fault-panel.tsx';
import { SaveAsLabPanel } from './lab/save-as-lab-panel.tsx';
import { RewindPanel } from './rewind-panel.tsx';
import { SkipPanel } from './skip-panel.tsx';
import './sandbox-panels.css';

/** Opens a design in the rack room, or explains why its saved run cannot be opened. */
export function DesignScreen({ design }: { readonly design: SandboxId }) {
  const { t } = useTranslation('sandbox');
  const services = useServices();
  const levelId = toSandboxLevelId(design);
  const [attempt, setAttempt] = useState(0);
  const handovers = useStore(tabHandoverCount);
  const entry = useResolvedValue(async () => {
    if (design === CHALLENGE_DESIGN) return openChallengeDesign(services);
    // Only the current language is loaded, so store its text under the key that every language falls back to.
    const level = createDesignLevel(design, { en: createDesignText(design, t) });
    return openSandboxGame(services, level, SANDBOX_SEED);
  }, `${attempt}/${handovers}`);
  const reopen = useCallback(() => setAttempt((count) => count + 1), []);
  const restart = () => {
    const level = design === CHALLENGE_DESIGN && entry?.kind === 'game' ? entry.game.session.level : null;
    const closed =
      level === null
        ? archiveLevelRun(services, levelId)
        : replaceLevelRun(services, createSession({ level, seed: DESIGN_SEED }));
    void closed.then(reopen);
  };
  if (entry?.kind === 'none') return <NoChallengeDesign />;
  if (entry?.kind === 'otherTab') return <OpenInOtherTabNotice levelId={levelId} onLockAcquired={reopen} />;
  if (entry?.kind === 'saveProblem')
    return <SaveErrorPage levelId={levelId} problem={entry} onRestart={restart} />;
  if (entry?.kind !== 'game') return <LoadingScreen />;
  const { game } = entry;
  return (
    <GameLayout
      game={game}
      onRestart={restart}
      goal={
        design === CHALLENGE_DESIGN ? (
          <ChallengeGoal level={game.session.level} />
        ) : (
          <DesignGoal design={design} />
        )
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

function DesignGoal({ design }: { readonly design: DesignId }) {
  const { t } = useTranslation('sandbox');
  return (
    <section className="goal sandbox-goal" aria-label={t('title')}>
      <p className="goal-title">{t(`design.${design}.title`)}</p>
      <a className="app-button" data-size="small" href={hrefOf({ screen: 'sandbox', design: null })}>
        {t('changeDesign')}
      </a>
      <p className="goal-next">{t(`design.${design}.suggestion`)}</p>
    </section>
  );
}
