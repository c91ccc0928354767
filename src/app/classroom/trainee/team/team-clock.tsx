import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../../game/game.ts';
import { useSessionValue } from '../../../game/use-frame.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import type { TeamLink } from './team-link.ts';

/** The host uploads a running clock every second. */
const STOPPED_AFTER_MS = 3000;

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
    if (canStart && pacer.pace() === 'paused') pacer.setPace(1);
  }, [canStart, pacer]);
  return reading.map(({ name }) => name);
}

/** Explains why the clock is not running. */
export function ClockStatus({
  game: { session },
  reading,
}: {
  readonly game: Game;
  readonly reading: readonly string[];
}) {
  const { t } = useTranslation('teams');
  const [isStopped, setStopped] = useState(false);
  useEffect(() => {
    let before = session.frame().world.now;
    const timer = setInterval(() => {
      const { now, goal } = session.frame().world;
      setStopped(now === before && goal.outcome === 'running');
      before = now;
    }, STOPPED_AFTER_MS);
    return () => clearInterval(timer);
  }, [session]);
  return (
    <p className="team-clock" role="status">
      {reading.length > 0
        ? t('clock.waiting', { names: reading.join(', ') })
        : isStopped && t('clock.stopped')}
    </p>
  );
}
