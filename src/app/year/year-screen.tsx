import { useMemo } from 'react';
import { err, ok } from '#kernel';
import { toYearLevelId } from '#session';
import { openStoredRun } from '../game/level-runs.ts';
import type { RunRequest } from '../game/run-request.ts';
import { loadSceneModule } from '../play/rack-room/scene-module.ts';
import { GameScreen } from '../play/room/game-screen.tsx';
import { Redirect } from '../shell/redirect.tsx';
import { SoloYear } from './solo-year.tsx';
import { StartPage } from './start-page.tsx';

/** Resumes a challenge's year. Its level is built from a design, so it exists only in the saved run. */
const createYearRequest = (challengeId: string): RunRequest<{ readonly kind: 'notStarted' }> => ({
  mode: 'year',
  key: toYearLevelId(challengeId),
  async restore({ stored }) {
    if (stored === null) return err({ kind: 'notStarted' } as const);
    // The racks' code loads while the run is being checked. A failure is reported when the room needs it.
    if (stored.outcome === 'running') loadSceneModule().catch(() => {});
    const opened = await openStoredRun(stored, null);
    const home = { screen: 'year', levelId: challengeId, isRun: true } as const;
    return opened.ok ? ok({ session: opened.value, extras: stored, home, exit: home }) : opened;
  },
});

export function YearScreen({
  challengeId,
  isRun,
}: {
  readonly challengeId: string;
  readonly isRun: boolean;
}) {
  const request = useMemo(() => createYearRequest(challengeId), [challengeId]);
  if (!isRun) return <StartPage challengeId={challengeId} />;
  return (
    <GameScreen
      request={request}
      renderRefusal={() => <Redirect to={{ screen: 'year', levelId: challengeId }} />}
    >
      {(game) => <SoloYear game={game} challengeId={challengeId} />}
    </GameScreen>
  );
}
