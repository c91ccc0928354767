import type { TFunction } from 'i18next';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { err, ok } from '#kernel';
import { createSession, DESIGN_SEED, SANDBOX_SEED } from '#session';
import type { Game } from '../game/game.ts';
import { openStoredRun, replaceLevelRun } from '../game/level-runs.ts';
import type { RunRequest } from '../game/run-request.ts';
import { hrefOf } from '../platform/routes/route.ts';
import {
  CHALLENGE_DESIGN,
  type SandboxId,
  type SandboxTemplateId,
  toSandboxLevelId,
} from '../platform/routes/sandbox-ids.ts';
import { useServices } from '../platform/services.ts';
import { GameScreen } from '../play/room/game-screen.tsx';
import { GameLayout } from '../play/room/room-screen.tsx';
import { LinkButton } from '../shell/controls/button.tsx';
import { ChallengeGoal, NoChallengeDesign } from './challenge-design.tsx';
import { FailureTestButton } from './failure-test-button.tsx';
import { FaultPanel } from './fault-panel.tsx';
import { SaveAsLabPanel } from './lab/save-as-lab-panel.tsx';
import { RewindPanel } from './rewind-panel.tsx';
import { createTemplateText } from './template-text.ts';
import { createTemplateLevel } from './templates/template-level.ts';
import './sandbox-panels.css';

/** Resumes a template's run or starts a new one. The design from a challenge exists only as a saved run. */
function createSandboxRequest(
  sandboxId: SandboxId,
  t: TFunction<'sandbox'>,
): RunRequest<{ readonly kind: 'noDesign' }> {
  return {
    mode: 'sandbox',
    key: toSandboxLevelId(sandboxId),
    async restore({ stored }) {
      // Only the current language is loaded, so store its text under the key that every language falls back to.
      const level =
        sandboxId === CHALLENGE_DESIGN
          ? null
          : createTemplateLevel(sandboxId, { en: createTemplateText(sandboxId, t) });
      const home = { screen: 'sandbox', sandboxId } as const;
      if (stored === null)
        return level === null
          ? err({ kind: 'noDesign' } as const)
          : ok({ session: createSession({ level, seed: SANDBOX_SEED }), home });
      const opened = await openStoredRun(stored, level);
      return opened.ok ? ok({ session: opened.value, extras: stored, home }) : opened;
    },
  };
}

export function SandboxScreen({ sandboxId }: { readonly sandboxId: SandboxId }) {
  const { t } = useTranslation('sandbox');
  // A change of language must not open the run again.
  const [request] = useState(() => createSandboxRequest(sandboxId, t));
  return (
    <GameScreen request={request} renderRefusal={() => <NoChallengeDesign />}>
      {(game, { restart }) => <SandboxRoom sandboxId={sandboxId} game={game} onRestart={restart} />}
    </GameScreen>
  );
}

function SandboxRoom(props: {
  readonly sandboxId: SandboxId;
  readonly game: Game;
  readonly onRestart: () => void;
}) {
  const { sandboxId, game } = props;
  const services = useServices();
  const restart = () => {
    if (sandboxId !== CHALLENGE_DESIGN) return props.onRestart();
    void replaceLevelRun(services, createSession({ level: game.session.level, seed: DESIGN_SEED }));
  };
  return (
    <GameLayout
      game={game}
      onRestart={restart}
      goal={
        sandboxId === CHALLENGE_DESIGN ? (
          <ChallengeGoal level={game.session.level} />
        ) : (
          <TemplateGoal template={sandboxId} />
        )
      }
      aside={<FaultPanel game={game} />}
      afterInspector={
        <>
          <FailureTestButton game={game} />
          <RewindPanel game={game} />
          <SaveAsLabPanel game={game} />
        </>
      }
    />
  );
}

function TemplateGoal({ template }: { readonly template: SandboxTemplateId }) {
  const { t } = useTranslation('sandbox');
  return (
    <section className="goal sandbox-goal" aria-label={t('title')}>
      <p className="goal-title">{t(`template.${template}.title`)}</p>
      <LinkButton size="small" href={hrefOf({ screen: 'sandbox', sandboxId: null })}>
        {t('changeTemplate')}
      </LinkButton>
      <p className="goal-next">{t(`template.${template}.suggestion`)}</p>
    </section>
  );
}
