import { useTranslation } from 'react-i18next';
import { describeWeaknessFix } from '#content';
import { translate } from '#i18n';
import { listHandoverWeaknesses } from '#session';
import type { Game } from '../../../game/game.ts';
import { isGuidedLab } from './missing-parts.tsx';

/** In a guided lab, lists each weakness that the trainee's changes have left, as soon as it appears. */
export function HandoverList({ game }: { readonly game: Game }) {
  const { t } = useTranslation('debrief');
  const weaknesses = isGuidedLab(game) ? listHandoverWeaknesses(game.session) : [];
  const fixes = new Set(weaknesses.map((one) => describeWeaknessFix(one, translate)));
  if (fixes.size === 0) return null;
  return (
    <div className="missing-parts handover-list">
      <strong>{t('handover.title')}</strong>
      <ul>
        {[...fixes].map((fix) => (
          <li key={fix}>{fix}</li>
        ))}
      </ul>
    </div>
  );
}
