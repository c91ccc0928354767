import { useTranslation } from 'react-i18next';
import { describeWeaknessFix } from '#content';
import { translate } from '#i18n';
import { listHandoverWeaknesses } from '#session';
import type { Game } from '../../../game/game.ts';
import { isGuidedLab } from '../../../game/missing-parts.ts';
import { CodeText } from '../../../shell/code-text.tsx';

function listFixItems(game: Game) {
  const weaknesses = isGuidedLab(game) ? listHandoverWeaknesses(game.session) : [];
  const fixes = new Set(weaknesses.map((one) => describeWeaknessFix(one, translate)));
  return [...fixes].map((fix) => (
    <li key={fix}>
      <CodeText text={fix} />
    </li>
  ));
}

/** In a guided lab, lists each weakness that the trainee's changes have left, as soon as it appears. */
export function HandoverList({ game }: { readonly game: Game }) {
  const { t } = useTranslation('debrief');
  const items = listFixItems(game);
  // The list would name a colleague's mistake, which is the trainee's to find.
  const isChecking = game.director
    .objectives()
    .some(({ colleague }) => colleague !== null && colleague.state !== 'offered');
  if (items.length === 0 || isChecking) return null;
  return (
    <div className="missing-parts handover-list">
      <strong>{t('handover.title')}</strong>
      <ul>{items}</ul>
    </div>
  );
}

/** Offers the same list in the wrap-up, because a small screen may not show the objectives. */
export function HandoverDisclosure({ game }: { readonly game: Game }) {
  const { t } = useTranslation('debrief');
  const items = listFixItems(game);
  if (items.length === 0) return null;
  return (
    <details className="missing-parts wrap-up-fixes">
      <summary>{t('handover.show')}</summary>
      <ul>{items}</ul>
    </details>
  );
}
