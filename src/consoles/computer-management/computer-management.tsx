import type { TFunction } from 'i18next';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { localizeBuiltInName } from '#content';
import { findNodeByName } from '#domain/selectors';
import { translate } from '#i18n';
import type { ListColumn, TreeNode } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { TreeListConsole } from '../shared/tree-list-console.tsx';
import { useCommands } from '../shared/use-commands.tsx';
import { AdministratorsSheet } from './administrators-sheet.tsx';
import { builtInLocalGroupIds, builtInLocalUserNames, canonicalLocalGroupNames } from './local-groups.ts';
import '../shared/windows-consoles.css';

type TreeLocation = 'root' | 'local' | 'users' | 'groups';
type Translate = TFunction<'consoles-windows'>;

interface ListRow {
  readonly id: string;
  readonly name: string;
  readonly description: string;
  readonly icon: 'folder' | 'user' | 'users';
  readonly opens: TreeLocation | null;
}

/** The Computer Management console, which shows a server's local users and groups (L-47). */
export function ComputerManagement({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const commands = useCommands(session, node);
  const [place, setPlace] = useState<TreeLocation>('groups');
  const [isOpen, setOpen] = useState(false);
  const computer = findNodeByName(world, node);
  const rows = listRows(place, t);
  const open = (id: string) => {
    const to = rows.find((row) => row.id === id)?.opens ?? null;
    if (to !== null) setPlace(to);
    else if (id === 'administrators') setOpen(true);
  };
  return (
    <TreeListConsole
      treeLabel={t('management.tree')}
      nodes={treeNodes(t)}
      openIds={['root', 'local']}
      place={place}
      placeLabel={t(`management.place.${place}`)}
      onPlace={(id) => setPlace(id as TreeLocation)}
      listLabel={t('management.list', { place: t(`management.place.${place}`), node })}
      rows={rows}
      columns={columnsOf(t)}
      onOpen={open}
      properties={(id) => ({
        id: 'properties',
        label: t('common.properties'),
        isDefault: true,
        isDisabled: id !== 'administrators',
        reason: t('management.onlyAdministrators'),
        onAction: () => setOpen(true),
      })}
      share={0.38}
    >
      {isOpen && computer !== undefined ? (
        <AdministratorsSheet
          world={world}
          computer={computer}
          commands={commands}
          onClose={() => setOpen(false)}
        />
      ) : null}
    </TreeListConsole>
  );
}

function treeNodes(t: Translate): readonly TreeNode[] {
  const leaf = (id: 'users' | 'groups'): TreeNode => ({
    id,
    label: t(`management.place.${id}`),
    icon: 'folder',
  });
  return [
    {
      id: 'root',
      label: t('management.place.root'),
      icon: 'computer',
      children: [
        {
          id: 'local',
          label: t('management.place.local'),
          icon: 'users',
          children: [leaf('users'), leaf('groups')],
        },
      ],
    },
  ];
}

function listRows(place: TreeLocation, t: Translate): readonly ListRow[] {
  const folder = (id: Exclude<TreeLocation, 'root'>): ListRow => ({
    id,
    name: t(`management.place.${id}`),
    description: '',
    icon: 'folder',
    opens: id,
  });
  if (place === 'root') return [folder('local')];
  if (place === 'local') return [folder('users'), folder('groups')];
  if (place === 'users')
    return builtInLocalUserNames.map((name) => ({
      id: name,
      name: localizeBuiltInName(name, translate),
      description: t(`management.user.${name}`),
      icon: 'user',
      opens: null,
    }));
  return builtInLocalGroupIds.map((id) => ({
    id,
    name: localizeBuiltInName(canonicalLocalGroupNames[id], translate),
    description: t(`management.group.${id}.description`),
    icon: 'users',
    opens: null,
  }));
}

function columnsOf(t: Translate): readonly ListColumn<ListRow>[] {
  return [
    { id: 'name', label: t('common.name'), text: (row) => row.name, width: 185 },
    { id: 'description', label: t('common.description'), text: (row) => row.description },
  ];
}
