import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandOf, World } from '#domain';
import {
  findDefaultPublicStoreServer,
  hasServerRole,
  listExchangeVirtualServers,
  listJobsByKind,
  publicStoreOf,
} from '#domain/selectors';
import { formatDuration } from '#i18n';
import { Select, TextField } from '#ui';
import type { StoreSheetProps } from './store-sheet-props.ts';

/** The selected server for a mailbox store's default public folder store. */
export interface DefaultPublicStoreState {
  readonly server: string;
  readonly choose: (server: string) => void;
  /** Saves the selection. Returns false if the engine rejects it. */
  readonly apply: () => boolean;
}

/** Manages the selection of a mailbox store's default public folder store (E-68). */
export function useDefaultPublicStore({
  evs,
  group,
  store,
  world,
  node,
  commands,
}: StoreSheetProps): DefaultPublicStoreState {
  const savedServer =
    store === null ? evs.name : (findDefaultPublicStoreServer(world, evs, store)?.name ?? '');
  const [server, choose] = useState(savedServer);
  const apply = () => {
    if (store === null || store.storeKind === 'public' || server === savedServer) return true;
    const command: CommandOf<'setDefaultPublicStore'> = {
      type: 'setDefaultPublicStore',
      node,
      server: evs.name,
      storageGroup: group.name,
      store: store.name,
      publicServer: server,
    };
    return commands.submit(command).ok;
  };
  return { server, choose, apply };
}

/** Selects a mailbox store's default public folder store, or shows a public folder store's replica status. */
export function PublicStoreOrReplicasField({
  evs,
  store,
  world,
  chosen,
}: StoreSheetProps & { chosen: DefaultPublicStoreState }): ReactNode {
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
      value={chosen.server}
      onChange={chosen.choose}
      options={listExchangeVirtualServers(world).flatMap((server) => {
        const placed = publicStoreOf(server);
        return placed === undefined ? [] : [{ id: server.name, label: placed.store.name }];
      })}
    />
  );
}

/** Describes the replica move in progress, or returns null if there is none. */
function describeReplicaMove(
  world: World,
  t: ReturnType<typeof useTranslation<'consoles-esm'>>['t'],
): string | null {
  const job = listJobsByKind(world, 'moveReplicas').find(({ state }) => state === 'running');
  if (job === undefined) return null;
  const time = formatDuration(Math.max(0, job.endsAt - world.now));
  return t('replicas.moving', { server: job.payload.toServer, time });
}
