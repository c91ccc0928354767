import { useCallback, useEffect, useState } from 'react';
import {
  closeAndArchiveRun,
  findActiveSoloGame,
  openGame,
  tabHandoverCount,
} from '../../game/active-game.ts';
import { SaveErrorPage } from '../../game/saves/save-error-page.tsx';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { OpenInOtherTabNotice } from './other-tab.tsx';
import { RestrictedLevelNotice } from './restricted-level.tsx';
import { GameLayout } from './room-screen.tsx';
import { SeedConflictPrompt } from './seed-conflict.tsx';

interface PlayScreenProps {
  readonly levelId: string;
  readonly seed: number | null;
  /** Starts a new run of a case in real-time mode. A run in progress keeps its mode. */
  readonly realTime: boolean;
}

/** Opens the level and shows the game, or explains why it cannot be opened. */
export function PlayScreen({ levelId, seed, realTime }: PlayScreenProps) {
  const services = useServices();
  const [attempt, setAttempt] = useState(0);
  const handovers = useStore(tabHandoverCount);
  const entry = useResolvedValue(
    () => openGame(services, levelId, seed),
    `${levelId}?${seed ?? 'any'}#${attempt}/${handovers}`,
  );
  // Adding a generated seed to the URL triggers another load. Keep showing the active game meanwhile.
  const game = findActiveSoloGame(levelId, seed) ?? (entry?.kind === 'game' ? entry.game : null);
  const generatedSeed = game !== null && seed === null ? game.session.seed : null;
  useEffect(() => {
    if (generatedSeed !== null)
      navigate({ screen: 'play', levelId, seed: generatedSeed, realTime }, 'replace');
  }, [generatedSeed, levelId, realTime]);
  useEffect(() => {
    const start = { type: 'startRealTime' } as const;
    if (realTime && game?.session.query(start).ok === true) game.session.submit(start);
  }, [game, realTime]);

  const reopen = useCallback(() => setAttempt((count) => count + 1), []);
  const restart = async () => {
    await closeAndArchiveRun(services, levelId);
    reopen();
  };
  if (entry?.kind === 'restricted') return <RestrictedLevelNotice pin={entry.pin} />;
  if (game !== null) return <GameLayout key={attempt} game={game} onRestart={() => void restart()} />;
  if (entry === null || entry.kind === 'game') return <LoadingScreen />;
  if (entry.kind === 'otherTab') return <OpenInOtherTabNotice levelId={levelId} onLockAcquired={reopen} />;
  if (entry.kind === 'saveProblem') {
    return (
      <SaveErrorPage
        levelId={levelId}
        error={entry.error}
        save={entry.save}
        onRestart={() => void restart()}
      />
    );
  }
  return (
    <SeedConflictPrompt
      currentSeed={entry.running}
      requestedSeed={entry.wanted}
      onResume={() => navigate({ screen: 'play', levelId, seed: entry.running }, 'replace')}
      onStartNew={() => void restart()}
    />
  );
}
