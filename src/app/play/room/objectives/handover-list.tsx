import { useTranslation } from 'react-i18next';
import { describeWeaknessFix } from '#content';
import { translate } from '#i18n';
import { listHandoverWeaknesses } from '#session';
import type { Game } from '../../../game/game.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { isGuidedLab } from './missing-parts.tsx';

const LIST_ID = 'handover-list';

const listWeaknessesToShow = (game: Game) => (isGuidedLab(game) ? listHandoverWeaknesses(game.session) : []);

/** In a guided lab, lists each weakness that the trainee's changes have left, as soon as it appears. */
export function HandoverList({ game }: { readonly game: Game }) {
  const { t } = useTranslation('debrief');
  const fixes = new Set(listWeaknessesToShow(game).map((one) => describeWeaknessFix(one, translate)));
  if (fixes.size === 0) return null;
  return (
    <section
      className="missing-parts handover-list"
      id={LIST_ID}
      aria-label={t('handover.title')}
      tabIndex={-1}
    >
      <strong>{t('handover.title')}</strong>
      <ul>
        {[...fixes].map((fix) => (
          <li key={fix}>{fix}</li>
        ))}
      </ul>
    </section>
  );
}

/** Moves the focus to the list, which can be scrolled out of view in a small side panel. */
export function ShowHandoverListButton({ game }: { readonly game: Game }) {
  const { t } = useTranslation('debrief');
  if (listWeaknessesToShow(game).length === 0) return null;
  return (
    <ActionButton size="small" onPress={() => document.getElementById(LIST_ID)?.focus()}>
      {t('handover.show')}
    </ActionButton>
  );
}
