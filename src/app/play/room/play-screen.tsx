import { useEffect, useMemo } from 'react';
import type { Game } from '../../game/game.ts';
import { findRestrictedAttempt } from '../../game/restricted-attempt.ts';
import { createSoloRequest, type SoloRefusal } from '../../game/solo-run.ts';
import type { RunActions } from '../../game/use-run.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { Redirect } from '../../shell/redirect.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { GameScreen } from './game-screen.tsx';
import { RestrictedLevelNotice } from './restricted-level.tsx';
import { GameLayout } from './room-screen.tsx';
import { SeedConflictPrompt } from './seed-conflict.tsx';

interface PlayScreenProps {
  readonly levelId: string;
  readonly seed: number | null;
  /** Applies to a new run. A run in progress keeps its mode. */
  readonly onYourOwn: boolean;
}

/** Plays a level alone, or records it for the editor. */
export function PlayScreen(props: PlayScreenProps) {
  const { levelId, seed, onYourOwn } = props;
  const request = useMemo(() => createSoloRequest(levelId, seed, onYourOwn), [levelId, seed, onYourOwn]);
  const renderRefusal = (refusal: SoloRefusal, { restart }: RunActions<SoloRefusal>) => {
    if (refusal.kind === 'restricted') return <RestrictedLevelNotice pin={refusal.pin} />;
    if (refusal.kind === 'ended') return <Redirect to={{ screen: 'debrief', levelId }} />;
    return (
      <SeedConflictPrompt
        currentSeed={refusal.running}
        requestedSeed={refusal.wanted}
        onResume={() => navigate({ screen: 'play', levelId, seed: refusal.running }, 'replace')}
        onStartNew={restart}
      />
    );
  };
  return (
    <GameScreen request={request} renderRefusal={renderRefusal}>
      {(game, actions) => <SoloGame {...props} game={game} actions={actions} />}
    </GameScreen>
  );
}

function SoloGame(
  props: PlayScreenProps & { readonly game: Game; readonly actions: RunActions<SoloRefusal> },
) {
  const { levelId, seed, onYourOwn, game, actions } = props;
  const { session } = game;
  const { storage } = useServices();
  useEffect(() => {
    if (seed === null) navigate({ screen: 'play', levelId, seed: session.seed, onYourOwn }, 'replace');
  }, [seed, session, levelId, onYourOwn]);
  // The game may have stayed open while a graded attempt was started in another tab.
  const pin = useResolvedValue(() => findRestrictedAttempt(storage, levelId), levelId);
  useEffect(() => {
    if (pin !== null) actions.end({ kind: 'restricted', pin });
  }, [pin, actions]);
  return <GameLayout game={game} onRestart={actions.restart} />;
}
