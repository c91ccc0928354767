import type { TFunction } from 'i18next';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { err, ok } from '#kernel';
import { createSession, DESIGN_SEED } from '#session';
import type { Game } from '../game/game.ts';
import { openStoredRun, replaceLevelRun } from '../game/level-runs.ts';
import type { RunRequest } from '../game/run-request.ts';
import { hrefOf } from '../platform/routes/route.ts';
import {
  CHALLENGE_DESIGN,
  type DesignId,
  type SandboxId,
  toSandboxLevelId,
} from '../platform/routes/sandbox-designs.ts';
import { useServices } from '../platform/services.ts';
import { GameScreen } from '../play/room/game-screen.tsx';
import { GameLayout } from '../play/room/room-screen.tsx';
import { ChallengeGoal, NoChallengeDesign } from './challenge-design.tsx';
import { createDesignText } from './design-text.ts';
import { createDesignLevel, SANDBOX_SEED } from './designs/design-level.ts';
import { FailureTestButton } from './failure-test-button.tsx';
import { FaultPanel } from './fault-panel.tsx';
import { SaveAsLabPanel } from './lab/save-as-lab-panel.tsx';
import { RewindPanel } from './rewind-panel.tsx';
import { SkipPanel } from './skip-panel.tsx';
import './sandbox-panels.css';

/** Resumes a design's run or starts a new one. The design from a challenge exists only as a saved run. */
function createSandboxRequest(
  design: SandboxId,
  t: TFunction<'sandbox'>,
): RunRequest<{ readonly kind: 'noDesign' }> {
  return {
    mode: 'sandbox',
    key: toSandboxLevelId(design),
    async restore({ stored }) {
      // Only the current language is loaded, so store its text under the key that every language falls back to.
      const level =
        design === CHALLENGE_DESIGN ? null : createDesignLevel(design, { en: createDesignText(design, t) });
      const home = { screen: 'sandbox', design } as const;
      if (stored === null)
        return level === null
          ? err({ kind: 'noDesign' } as const)
          : ok({ session: createSession({ level, seed: SANDBOX_SEED }), home });
      const opened = await openStoredRun(stored, level);
      return opened.ok ? ok({ session: opened.value, extras: stored, home }) : opened;
    },
  };
}

export function SandboxScreen({ design }: { readonly design: SandboxId }) {
  const { t } = useTranslation('sandbox');
  // A change of language must not open the run again.
  const [request] = useState(() => createSandboxRequest(design, t));
  return (
    <GameScreen request={request} renderRefusal={() => <NoChallengeDesign />}>
      {(game, { restart }) => <SandboxRoom design={design} game={game} onRestart={restart} />}
    </GameScreen>
  );
}

function SandboxRoom(props: {
  readonly design: SandboxId;
  readonly game: Game;
  readonly onRestart: () => void;
}) {
  const { design, game } = props;
  const services = useServices();
  const restart = () => {
    if (design !== CHALLENGE_DESIGN) return props.onRestart();
    void replaceLevelRun(services, createSession({ level: game.session.level, seed: DESIGN_SEED }));
  };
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
