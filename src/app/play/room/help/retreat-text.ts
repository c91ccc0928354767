import { describeCommand, describeReason } from '#content';
import { i18n, t, translate } from '#i18n';
import { hidesCauses, type Obstacle, type Retreat, type ReturnPoint, type RiskArea } from '#session';
import type { Game } from '../../../game/game.ts';
import { describeSymptom } from '../../../game/help/symptom-text.ts';
import { getLocalizedLevelText } from '../../../game/level-text.ts';
import { formatSimulatedClock } from '../clock-text.ts';

function describeObstacle({ session }: Game, obstacle: Obstacle): string {
  if (obstacle.kind === 'rejected')
    // The command would give away the fix of a case.
    return hidesCauses(session)
      ? t('hints:obstacle.usersDown')
      : t('hints:obstacle.rejected', {
          action: describeCommand(obstacle.command, translate),
          reason: describeReason(obstacle.verdict, translate),
        });
  if (obstacle.kind !== 'unmet') return t(`hints:obstacle.${obstacle.kind}`);
  const text = getLocalizedLevelText(session.level, i18n.language, session.frame().world);
  const unmet = t('hints:obstacle.unmet', {
    objective: text?.objectives[obstacle.objective]?.title ?? obstacle.objective,
  });
  const { part } = obstacle;
  if (part === undefined) return unmet;
  const risk = { kind: 'redundancy', area: part.params['reasons'] as RiskArea } as const;
  return `${unmet} ${describeSymptom(session.frame().world, part.code === 'risk' ? { kind: 'risk', risk } : { kind: 'missing', part })}`;
}

/** Returns the label of the button that returns to a point. */
export function formatReturn({ session }: Game, { at, undone, isBeforeAction }: ReturnPoint): string {
  return isBeforeAction
    ? t('hints:retreat.undo', { count: undone.length })
    : t('hints:retreat.return', { time: formatSimulatedClock(session.frame().world, at) });
}

/** Says why a run cannot be completed from here, and how far it must go back. */
export function describeRetreat(game: Game, retreat: Retreat): readonly string[] {
  const reason = describeObstacle(game, retreat.obstacle);
  if (retreat.kind === 'restart') return [reason, t('hints:retreat.restart')];
  const { undone, isBeforeAction } = retreat.to;
  const [first] = undone;
  if (first === undefined) return [reason, t('hints:retreat.time')];
  const action = describeCommand(first.command, translate);
  const later = undone.length - 1;
  return [
    reason,
    t(isBeforeAction ? 'hints:retreat.action' : 'hints:retreat.timeAndAction', { action }),
    ...(later > 0 ? [t('hints:retreat.later', { count: later })] : []),
  ];
}
