import type { TFunction } from 'i18next';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { ListColumn, MenuItem, TreeNode } from '#ui';
import { useRetainedState } from '#ui';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { canUseDirectory, DirectoryNotice } from '../shared/directory-notice.tsx';
import { getRejectionMessage, translateReason } from '../shared/reason-text.ts';
import { TreeListConsole } from '../shared/tree-list-console.tsx';
import { useCommands } from '../shared/use-commands.tsx';
import { buildDeleteCommand, listHostRecords, listStaticMappings, type NameRecord } from './name-records.ts';
import { RecordSheet } from './record-sheet.tsx';
import '../shared/windows-consoles.css';

type TreeLocation = 'dns' | 'zones' | 'zone' | 'wins' | 'mappings';
type Translate = TFunction<'consoles-windows'>;

interface ListRow {
  readonly id: string;
  readonly name: string;
  readonly icon: 'folder' | 'document';
  readonly record?: NameRecord;
}

const subfolders: Readonly<Partial<Record<TreeLocation, TreeLocation>>> = {
  dns: 'zones',
  zones: 'zone',
  wins: 'mappings',
};

/** Manages the host records and the static WINS mappings on the domain controllers (I-24, I-32). */
export function DnsConsole({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const commands = useCommands(session, node);
  const [place, setPlace] = useRetainedState<TreeLocation>('place', 'zone');
  const [shown, setShown] = useState<NameRecord>();
  const [deleting, setDeleting] = useState<NameRecord>();
  if (!canUseDirectory(world, node)) return <DirectoryNotice world={world} node={node} />;
  const rows = listRows(t, world, place);
  const recordOf = (id: string | null) => rows.find((row) => row.id === id)?.record;
  const deleteItem = (id: string | null): MenuItem => {
    const record = recordOf(id);
    const reason =
      record === undefined
        ? t('dns.selectFirst')
        : getRejectionMessage(commands.query(buildDeleteCommand(record, node)));
    const onAction = () => setDeleting(record);
    return { id: 'delete', label: t('dns.delete'), isDisabled: reason !== '', reason, onAction };
  };
  return (
    <TreeListConsole
      treeLabel={t('dns.tree')}
      nodes={[treeNode(t, world, 'dns'), treeNode(t, world, 'wins')]}
      openIds={Object.keys(subfolders)}
      place={place}
      placeLabel={labelOf(t, world, place)}
      onPlace={(id) => setPlace(id as TreeLocation)}
      listLabel={t('dns.list', { place: labelOf(t, world, place) })}
      rows={rows}
      columns={columnsOf(t, place)}
      emptyText={
        place === 'zone'
          ? translateReason({ reason: 'nameServer.dnsStopped', params: {} })
          : t('dns.noMappings')
      }
      fitsColumns
      onOpen={(id) => (place in subfolders ? setPlace(id as TreeLocation) : setShown(recordOf(id)))}
      deleteItem={deleteItem}
      properties={(id) => ({
        id: 'properties',
        label: t('common.properties'),
        isDefault: true,
        isDisabled: recordOf(id) === undefined,
        reason: t('dns.selectFirst'),
        onAction: () => setShown(recordOf(id)),
      })}
      share={0.28}
    >
      {shown === undefined ? null : (
        <RecordSheet world={world} record={shown} onClose={() => setShown(undefined)} />
      )}
      {deleting === undefined ? null : (
        <ConfirmationBox
          title={labelOf(t, world, deleting.kind === 'host' ? 'dns' : 'wins')}
          onConfirm={() => commands.submit(buildDeleteCommand(deleting, node))}
          onClose={() => setDeleting(undefined)}
        >
          {t(`dns.confirm.${deleting.kind}`, { name: deleting.name })}
        </ConfirmationBox>
      )}
    </TreeListConsole>
  );
}

const labelOf = (t: Translate, world: World, place: TreeLocation): string =>
  place === 'zone' ? world.directory.domain : t(`dns.place.${place}`);

function treeNode(t: Translate, world: World, id: TreeLocation): TreeNode {
  const child = subfolders[id];
  return {
    id,
    label: labelOf(t, world, id),
    icon: id === 'dns' || id === 'wins' ? 'server' : 'folder',
    ...(child === undefined ? {} : { children: [treeNode(t, world, child)] }),
  };
}

function listRows(t: Translate, world: World, place: TreeLocation): readonly ListRow[] {
  const child = subfolders[place];
  if (child !== undefined) return [{ id: child, name: labelOf(t, world, child), icon: 'folder' }];
  if (place === 'zone' && world.surroundings.dnsServerDown === true) return [];
  return (place === 'zone' ? listHostRecords(world) : listStaticMappings(world))
    .toSorted((a, b) => a.name.localeCompare(b.name))
    .map((record) => ({
      id: record.id,
      name: record.name || t('dns.sameAsParent'),
      icon: 'document',
      record,
    }));
}

function columnsOf(t: Translate, place: TreeLocation): readonly ListColumn<ListRow>[] {
  const name: ListColumn<ListRow> = { id: 'name', label: t('common.name'), text: (row) => row.name };
  if (place in subfolders) return [name];
  const kind = place === 'zone' ? 'host' : 'mapping';
  const owner: ListColumn<ListRow> = {
    id: 'owner',
    label: t('dns.owner'),
    text: ({ record }) => record?.owner ?? t('dns.unknownAccount'),
  };
  return [
    { ...name, width: 160 },
    { id: 'type', label: t('common.type'), text: () => t(`dns.kind.${kind}`), width: 80 },
    { id: 'address', label: t('dns.address'), text: ({ record }) => record?.address ?? '', width: 110 },
    ...(kind === 'host' ? [owner] : []),
  ];
}
