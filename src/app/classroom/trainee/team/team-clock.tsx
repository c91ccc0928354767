import { useCallback, useEffect, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import type { Desk } from '#classroom';
import type { Pacer } from '#session';
import type { Game } from '../../../game/game.ts';
import { useSessionValue } from '../../../game/use-frame.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import type { TeamLink } from './team-link.ts';

/** Starts the clock when everyone has read the briefing. Returns the names of those who are still reading. */
export function useTeamStart({ session, pacer }: Game, team: TeamLink): readonly string[] {
  const members = useStore(team.members);
  const ready = useStore(team.ready);
  const isAtStart = useSessionValue(session, ({ now }) => now === 0);
  const reading = members.filter(
    ({ role, performs }) => isAtStart && performs.length > 0 && !ready.includes(role),
  );
  const canStart = isAtStart && reading.length === 0;
  useEffect(() => {
    // Teammates work in parallel, so the clock does not stop between their commands.
    if (canStart) pacer.resume(true);
  }, [canStart, pacer]);
  return reading.map(({ name }) => name);
}

/** Keeps the desk's report of the host's clock current. Returns a function that stops. */
export function reportPauses(pacer: Pacer, desk: Desk): () => void {
  const report = () => {
    desk.isPaused = document.hidden || pacer.pace() === 'paused';
  };
  report();
  const unsubscribe = pacer.subscribe(report);
  document.addEventListener('visibilitychange', report);
  return () => {
    unsubscribe();
    document.removeEventListener('visibilitychange', report);
  };
}

/** Returns the reason why a member is not in step with an unfinished run, or null if they are. */
function useInterruption({ session }: Game, team: TeamLink) {
  const isRunning = useSessionValue(session, ({ goal }) => goal.outcome === 'running');
  const { isUp } = useStore(team.syncState);
  const clock = useStore(team.clock);
  if (!isUp) return isRunning ? (team.isHost ? 'hostOffline' : 'offline') : 'down';
  return isRunning && clock === 'unknown' && !team.isHost ? 'operatorOffline' : null;
}

/** Reports a lost connection above every view of the room. */
export function OfflineBanner({ game, team }: { readonly game: Game; readonly team: TeamLink }) {
  const { t } = useTranslation('teams');
  const interruption = useInterruption(game, team);
  return (
    interruption && (
      <p className="app-notice team-offline" role="alert">
        {t(`sync.${interruption}`)}
      </p>
    )
  );
}

/** Explains why the clock is not running. It says nothing while that cannot be known. */
export function ClockStatus(props: {
  readonly game: Game;
  readonly team: TeamLink;
  readonly reading: readonly string[];
}) {
  const { t } = useTranslation('teams');
  const { game, team, reading } = props;
  const { pacer } = game;
  const isKnown = useInterruption(game, team) === null;
  const isRunning = useSessionValue(game.session, ({ goal }) => goal.outcome === 'running');
  const isPausedHere = useSyncExternalStore(
    useCallback((listener) => pacer.subscribe(listener), [pacer]),
    () => pacer.pace() === 'paused',
  );
  const clock = useStore(team.clock);
  const isPaused = isRunning && (team.isHost ? isPausedHere : clock === 'paused');
  const text =
    reading.length > 0 ? t('clock.waiting', { names: reading.join(', ') }) : isPaused && t('clock.stopped');
  return (
    <p className="team-clock" role="status">
      {isKnown && text}
    </p>
  );
}
