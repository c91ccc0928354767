import { useCallback, useEffect, useState } from 'react';
import { enterGame, gameOfLevel, handedOver, putAside } from '../game/enter-game.ts';
import { navigate } from '../routes/use-route.ts';
import { SaveProblem } from '../saves/save-problem.tsx';
import { useServices } from '../services/services.ts';
import { Loading } from '../shell/loading.tsx';
import { usePromise } from '../shell/use-promise.ts';
import { useStore } from '../store/external-store.ts';
import { OtherTab } from './other-tab.tsx';
import { RoomScreen } from './room-screen.tsx';
import { SeedConflict } from './seed-conflict.tsx';

/** Opens the level and shows the game, or explains why it cannot be opened. */
export function PlayScreen({ levelId, seed }: { readonly levelId: string; readonly seed: number | null }) {
  const services = useServices();
  const [attempt, setAttempt] = useState(0);
  const handovers = useStore(handedOver);
  const entry = usePromise(
    () => enterGame(services, levelId, seed),
    `${levelId}?${seed ?? 'any'}#${attempt}/${handovers}`,
  );
  // Adding a generated seed to the URL triggers another load. Keep showing the active game meanwhile.
  const game = gameOfLevel(levelId, seed) ?? (entry?.kind === 'game' ? entry.game : null);
  const drawn = game !== null && seed === null ? game.session.seed : null;
  useEffect(() => {
    if (drawn !== null) navigate({ screen: 'play', levelId, seed: drawn }, 'replace');
  }, [drawn, levelId]);

  const enterAgain = useCallback(() => setAttempt((count) => count + 1), []);
  const startAnew = async () => {
    await putAside(services, levelId);
    enterAgain();
  };
  if (game !== null) return <RoomScreen key={attempt} game={game} onRestart={() => void startAnew()} />;
  if (entry === null || entry.kind === 'game') return <Loading />;
  if (entry.kind === 'otherTab') return <OtherTab levelId={levelId} onFree={enterAgain} />;
  if (entry.kind === 'saveProblem') {
    return (
      <SaveProblem
        levelId={levelId}
        error={entry.error}
        save={entry.save}
        onStartAnew={() => void startAnew()}
      />
    );
  }
  return (
    <SeedConflict
      running={entry.running}
      wanted={entry.wanted}
      onGoOn={() => navigate({ screen: 'play', levelId, seed: entry.running }, 'replace')}
      onStartNew={() => void startAnew()}
    />
  );
}
