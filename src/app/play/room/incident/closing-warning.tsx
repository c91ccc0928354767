import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { countUsersDown, listUndoneObjectiveIds } from '#domain/selectors';
import { explainRisks, listHandoverWeaknesses, listOpenRisks } from '#session';
import type { Game } from '../../../game/game.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import { formatRisk } from '../risks/risk-text.ts';

/** Says what would be left behind if the run were closed now. It never mentions an unfixed cause. */
export function ClosingWarning({ game, world }: { readonly game: Game; readonly world: World }) {
  const { t } = useTranslation(['incident', 'debrief', 'room']);
  const isCutOff = useStore(game.isCutOff);
  const [users, weaknesses] = [countUsersDown(world), listHandoverWeaknesses(game.session).length];
  const risks = explainRisks(game.session, world, listOpenRisks(game.session, world));
  const warnings = [
    ...(!isCutOff && listUndoneObjectiveIds(world).length > 0 ? [t('wrapUp.undone')] : []),
    ...(risks.length > 0
      ? [t('room:risks.remaining', { risks: [...new Set(risks.map(formatRisk))].join(', ') })]
      : []),
    // These come last, so that the risks do not read as their names.
    ...(weaknesses > 0 ? [t('debrief:handover.count', { count: weaknesses })] : []),
  ];
  if (users === 0 && warnings.length === 0) return null;
  return (
    <p className="incident-warning" role="status">
      {users > 0 ? t('wrapUp.usersDown', { count: users }) : warnings.join(' ')}
    </p>
  );
}
