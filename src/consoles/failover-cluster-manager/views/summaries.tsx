import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { findWitnessResource, getDynamicQuorum, listClusterNodes, rows } from '#domain/selectors';
import { findManagedNode } from '#session';
import { Button, type MenuItem } from '#ui';
import { PropertyList } from '../../shared/property-list.tsx';
import { findPageList, getClusterLabel } from '../model/pages.ts';

/** The page of the tree's root, with the commands that need no cluster. */
export function Overview({ items }: { readonly items: readonly MenuItem[] }): ReactNode {
  const { t } = useTranslation('consoles-failover');
  return (
    <>
      <p className="fcm-text">{t('overview.text')}</p>
      <h3 className="fcm-heading">{t('overview.management')}</h3>
      <p className="fcm-text">{t('overview.order')}</p>
      <div className="fcm-links">
        {items.map(({ id, label, onAction }) => (
          <Button key={id} className="fcm-link" onPress={() => onAction?.()}>
            {label}
          </Button>
        ))}
      </div>
    </>
  );
}

export function ClusterSummary({ world }: { readonly world: World }): ReactNode {
  const { t } = useTranslation('consoles-failover');
  if (findManagedNode(world) === undefined)
    return <p className="fcm-text">{t('summary.down', { name: world.cluster?.name ?? '' })}</p>;
  const { witness, coreGroup, isForced } = getDynamicQuorum(world);
  const resource = findWitnessResource(world)?.name;
  const location = witness?.kind === 'share' ? ` (${witness.path})` : '';
  const host = world.entities.node[world.entities.group[coreGroup]?.owner ?? 'node:'];
  const networks = rows(world, 'network').map(({ name }) => name);
  return (
    <>
      <PropertyList
        className="fcm-summary"
        entries={[
          [t('column.name'), getClusterLabel(world)],
          [t('summary.host'), host?.name ?? ''],
          [t('page.roles'), String(findPageList(world, 'roles')?.rows.length)],
          [t('page.nodes'), String(listClusterNodes(world).length)],
          [t('page.networks'), networks.join(', ')],
          [t('summary.witness'), resource === undefined ? t('summary.none') : resource + location],
        ]}
      />
      {isForced && <p className="fcm-text">{t('summary.forced')}</p>}
    </>
  );
}
