import { useTranslation } from 'react-i18next';
import { formatNumber } from '#i18n';
import { listDesignMedalLimits } from '#session';
import { formatDollars, formatDowntime } from '../shell/design-scores-text.ts';
import { MedalBadge } from '../shell/medal-badge.tsx';
import type { Workbench } from './workbench.ts';

/** The customer's limits, and the cost and downtime that each medal allows. */
export function Requirements({ bench: { session, rules } }: { readonly bench: Workbench }) {
  const { t } = useTranslation('challenge');
  const { mailUsers } = session.level.setup;
  const limit = rules.maxUsersPerVirtualServer;
  const lines = [
    t('requirements.users', { users: formatNumber(mailUsers) }),
    ...(limit < mailUsers ? [t('requirements.limit', { users: formatNumber(limit) })] : []),
    ...(rules.needsFrontEnds ? [t('requirements.frontEnds')] : []),
    ...rules.maintenance.map(({ device, hoursPerYear }) =>
      t(device === undefined ? 'requirements.nodeMaintenance' : 'requirements.maintenance', {
        device: device ?? '',
        hours: formatNumber(hoursPerYear),
      }),
    ),
  ];
  return (
    <section className="challenge-section">
      <h2>{t('requirements.title')}</h2>
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
      <table className="challenge-table">
        <thead>
          <tr>
            <th scope="col">{t('requirements.medal')}</th>
            <th scope="col">{t('requirements.maxCost')}</th>
            <th scope="col">{t('requirements.maxDowntime')}</th>
          </tr>
        </thead>
        <tbody>
          {listDesignMedalLimits(rules).map(({ medal, cost, downtimeMinutes }) => (
            <tr key={medal}>
              <th scope="row">
                <MedalBadge medal={medal} />
              </th>
              <td>{formatDollars(cost)}</td>
              <td>{formatDowntime(downtimeMinutes)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
