import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { hasServerRole, listExchangeVirtualServers, listJobsByKind, publicStoreOf } from '#domain/selectors';
import { formatDuration } from '#i18n';
import { Select, TextField } from '#ui';
import type { StoreSheetProps } from './store-sheet-props.ts';

/** Selects a mailbox store's default public folder store, or shows a public folder store's replica status. */
export function PublicStoreOrReplicasField({
  evs,
  store,
  world,
  value,
  onChange,
}: StoreSheetProps & { readonly value: string; readonly onChange: (server: string) => void }): ReactNode {
  const { t } = useTranslation('consoles-esm');
  if (store === null) return null;
  if (store.storeKind === 'public') {
    const hasReplicas = hasServerRole(world, evs, 'publicFolders');
    return (
      <TextField
        label={t('replicas.label')}
        labelPlacement="side"
        value={hasReplicas ? (describeReplicaMove(world, t) ?? t('replicas.here')) : t('replicas.none')}
        isReadOnly
      />
    );
  }
  return (
    <Select
      label={t('store.defaultPublic')}
      value={value}
      onChange={onChange}
      options={listExchangeVirtualServers(world).flatMap((server) => {
        const placed = publicStoreOf(server);
        return placed === undefined ? [] : [{ id: server.name, label: placed.store.name }];
      })}
    />
  );
}

/** Describes the replica move in progress, or returns null if there is none. */
function describeReplicaMove(world: World, t: TFunction<'consoles-esm'>): string | null {
  const job = listJobsByKind(world, 'moveReplicas').find(({ state }) => state === 'running');
  if (job === undefined) return null;
  const time = formatDuration(Math.max(0, job.endsAt - world.now));
  return t('replicas.moving', { server: job.payload.toServer, time });
}
