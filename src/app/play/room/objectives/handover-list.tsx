import { useTranslation } from 'react-i18next';
import { describeWeaknessFix } from '#content';
import { translate } from '#i18n';
import { listHandoverWeaknesses } from '#session';
import type { Game } from '../../../game/game.ts';
import { useThrottledWorld } from '../../../game/use-frame.ts';

/** In a guided lab, lists each weakness that the trainee's changes have left, as soon as it appears. */
export function HandoverList({ game: { can, session } }: { readonly game: Game }) {
  const { t } = useTranslation('debrief');
  useThrottledWorld(session);
  const weaknesses = can.coach && session.level.coach === 'on' ? listHandoverWeaknesses(session) : [];
  const fixes = new Set(weaknesses.map((one) => describeWeaknessFix(one, translate)));
  if (fixes.size === 0) return null;
  return (
    <div className="incident-warning handover-list">
      <strong>{t('handover.title')}</strong>
      <ul>
        {[...fixes].map((fix) => (
          <li key={fix}>{fix}</li>
        ))}
      </ul>
    </div>
  );
}
