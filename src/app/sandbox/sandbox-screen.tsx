import type { TFunction } from 'i18next';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { err, ok } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createClusterLevel, createSession, getInitialWorld, SANDBOX_SEED } from '#session';
import type { Game } from '../game/game.ts';
import { openStoredRun, replaceLevelRun } from '../game/level-runs.ts';
import type { RunRequest } from '../game/run-request.ts';
import { hrefOf } from '../platform/routes/route.ts';
import {
  CHALLENGE_DESIGN,
  type DescribedId,
  isOwnClusterId,
  type SandboxId,
  toSandboxLevelId,
} from '../platform/routes/sandbox-ids.ts';
import { useServices } from '../platform/services.ts';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';
import { GameScreen } from '../play/room/game-screen.tsx';
import { GameLayout } from '../play/room/room-screen.tsx';
import { LinkButton } from '../shell/controls/button.tsx';
import { Redirect } from '../shell/redirect.tsx';
import { ChallengeGoal, NoChallengeDesign } from './challenge-design.tsx';
import { FailureTestButton } from './failure-test-button.tsx';
import { FaultPanel } from './fault-panel.tsx';
import { SaveAsLabPanel } from './lab/save-as-lab-panel.tsx';
import { readDescription } from './own-clusters.ts';
import { ReportButton } from './report-button.tsx';
import { RewindPanel } from './rewind-panel.tsx';
import { createClusterText, createTemplateText, describeOwnCluster } from './template-text.ts';
import { createTemplateLevel } from './templates/template-level.ts';
import './sandbox-panels.css';

/** Returns null for a challenge's design or an imported run, whose level exists only in the saved run. */
async function createLevel(
  id: SandboxId,
  storage: KeyValueStore,
  t: TFunction<'sandbox'>,
): Promise<CompiledLevel | null> {
  if (id === CHALLENGE_DESIGN) return null;
  // Only the current language is loaded, so store its text under the key that every language falls back to.
  if (!isOwnClusterId(id)) return createTemplateLevel(id, { en: createTemplateText(id, t) });
  const description = await readDescription(storage, id);
  if (description === null) return null;
  const texts = { en: createClusterText(description, describeOwnCluster(description, t), t) };
  return { ...createClusterLevel(description, toSandboxLevelId(id)), texts };
}

/** Resumes a sandbox's run or starts a new one. */
function createSandboxRequest(
  sandboxId: SandboxId,
  t: TFunction<'sandbox'>,
): RunRequest<{ readonly kind: 'noDesign' }> {
  return {
    mode: 'sandbox',
    key: toSandboxLevelId(sandboxId),
    async restore({ stored, services }) {
      const level = await createLevel(sandboxId, services.storage, t);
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
    <GameScreen
      request={request}
      renderRefusal={() =>
        sandboxId === CHALLENGE_DESIGN ? (
          <NoChallengeDesign />
        ) : (
          <Redirect to={{ screen: 'sandbox', sandboxId: null }} />
        )
      }
    >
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
    const { level, seed } = game.session;
    if (sandboxId === CHALLENGE_DESIGN || isOwnClusterId(sandboxId))
      void replaceLevelRun(services, createSession({ level, seed }));
    else props.onRestart();
  };
  return (
    <GameLayout
      game={game}
      onRestart={restart}
      goal={
        sandboxId === CHALLENGE_DESIGN ? (
          <ChallengeGoal level={game.session.level} />
        ) : (
          <SandboxGoal id={sandboxId} level={game.session.level} />
        )
      }
      aside={<FaultPanel game={game} />}
      afterInspector={
        <>
          <FailureTestButton game={game} />
          <ReportButton game={game} />
          <RewindPanel game={game} />
          <SaveAsLabPanel game={game} />
        </>
      }
    />
  );
}

function SandboxGoal({ id, level }: { readonly id: DescribedId; readonly level: CompiledLevel }) {
  const { t } = useTranslation('sandbox');
  const name = getInitialWorld(level, SANDBOX_SEED).cluster?.name;
  return (
    <section className="goal sandbox-goal" aria-label={t('title')}>
      <p className="goal-title">{isOwnClusterId(id) ? name : t(`template.${id}.title`)}</p>
      <LinkButton size="small" href={hrefOf({ screen: 'sandbox', sandboxId: null })}>
        {t(isOwnClusterId(id) ? 'own.title' : 'changeTemplate')}
      </LinkButton>
      <p className="goal-next">{t(isOwnClusterId(id) ? 'own.suggestion' : `template.${id}.suggestion`)}</p>
    </section>
  );
}
