import type { TFunction } from 'i18next';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { simulatedUserRights } from '#domain/selectors';
import type { ListColumn, TreeNode } from '#ui';
import { useRetainedState } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { canUseDirectory, DirectoryNotice } from '../shared/directory-notice.tsx';
import { TreeListConsole } from '../shared/tree-list-console.tsx';
import { useCommands } from '../shared/use-commands.tsx';
import { listPolicyRightRows, type PolicyId, policyIds } from './policy-settings.ts';
import { LmHashSheet, PolicyRightSheet } from './policy-sheets.tsx';
import '../shared/windows-consoles.css';

type Translate = TFunction<['consoles-windows', 'values']>;

/** A tree item: a Group Policy object, or the folder with its settings. */
interface TreeLocation {
  readonly policy: PolicyId;
  readonly showsSettings: boolean;
}

interface ListRow {
  readonly id: string;
  readonly name: string;
  readonly setting: string;
  readonly icon: 'folder' | 'key';
}

const settingsIdOf = (policy: PolicyId): string => `${policy}/settings`;

const parseLocation = (id: string): TreeLocation => ({
  policy: id.split('/')[0] as PolicyId,
  showsSettings: id.includes('/'),
});

/** The Group Policy console, which edits the domain's security policies (O-19, O-32, K-27). */
export function GroupPolicy({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'values']);
  const commands = useCommands(session, node);
  const [place, setPlace] = useRetainedState<string>('place', 'domain');
  const [shown, setShown] = useState<string | null>(null);
  if (shown === null && !canUseDirectory(world, node)) return <DirectoryNotice world={world} node={node} />;
  const { policy, showsSettings } = parseLocation(place);
  const policyName = t(`groupPolicy.name.${policy}`);
  const right = simulatedUserRights.find((id) => id === shown);
  const sheet = { world, commands, onClose: () => setShown(null) };
  return (
    <TreeListConsole
      treeLabel={t('groupPolicy.tree')}
      nodes={policyIds.map((id) => treeNodeOf(id, t))}
      openIds={policyIds}
      place={place}
      placeLabel={policyName}
      onPlace={setPlace}
      listLabel={t('groupPolicy.list', { policy: policyName })}
      rows={showsSettings ? listSettingRows(world, policy, t) : [folderRow(policy, t)]}
      columns={columnsOf(showsSettings, t)}
      status={t(`groupPolicy.scope.${policy}`, { domain: world.directory.domain })}
      onOpen={showsSettings ? setShown : setPlace}
      properties={(id) => ({
        id: 'properties',
        label: t('common.properties'),
        isDefault: true,
        isDisabled: id === null || !showsSettings,
        reason: t('groupPolicy.chooseFirst'),
        onAction: () => setShown(id),
      })}
      share={0.33}
    >
      {shown === 'noLmHash' ? <LmHashSheet {...sheet} /> : null}
      {right === undefined || policy === 'domain' ? null : (
        <PolicyRightSheet key={right} {...sheet} policy={policy} right={right} />
      )}
    </TreeListConsole>
  );
}

const folderNameOf = (policy: PolicyId, t: Translate): string =>
  t(policy === 'domain' ? 'groupPolicy.securityOptions' : 'policy.place.rights');

const treeNodeOf = (policy: PolicyId, t: Translate): TreeNode => ({
  id: policy,
  label: t(`groupPolicy.name.${policy}`),
  icon: 'document',
  children: [{ id: settingsIdOf(policy), label: folderNameOf(policy, t), icon: 'folder' }],
});

const folderRow = (policy: PolicyId, t: Translate): ListRow => ({
  id: settingsIdOf(policy),
  name: folderNameOf(policy, t),
  setting: t('groupPolicy.path'),
  icon: 'folder',
});

function listSettingRows(world: World, policy: PolicyId, t: Translate): readonly ListRow[] {
  if (policy === 'domain') {
    const setting = t(world.directory.noLmHash === true ? 'groupPolicy.enabled' : 'groupPolicy.disabled');
    return [{ id: 'noLmHash', name: t('groupPolicy.noLmHash'), setting, icon: 'key' }];
  }
  return listPolicyRightRows(world, policy).map(({ id, holders }) => ({
    id,
    name: t(`values:userRight.${id}`),
    setting: holders ?? t('groupPolicy.notDefined'),
    icon: 'key',
  }));
}

function columnsOf(showsSettings: boolean, t: Translate): readonly ListColumn<ListRow>[] {
  const [name, setting] = showsSettings
    ? [t('policy.column'), t('groupPolicy.setting')]
    : [t('common.name'), t('groupPolicy.location')];
  return [
    { id: 'policy', label: name, text: (row) => row.name, width: 250 },
    { id: 'setting', label: setting, text: (row) => row.setting },
  ];
}
