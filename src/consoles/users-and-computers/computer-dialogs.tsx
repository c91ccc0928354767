import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, ComputerObject, World } from '#domain';
import { COMPUTER_OBJECT_QUOTA, countCreatedComputerObjects } from '#domain/selectors';
import { CheckBox, GroupBox, TextField } from '#ui';
import { CommandDialog, CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { formatPrincipal } from '../shared/principals.ts';

interface ComputerDialogProps extends ConsoleDialogProps {
  readonly world: World;
}

interface PermissionBoxProps {
  readonly world: World;
  readonly permission: 'takeOver' | 'create';
  readonly isAllowed: boolean;
  readonly onChange: (isAllowed: boolean) => void;
}

/** A permission of the Cluster service account, which is the only account whose permissions are simulated. */
function PermissionBox({ world, permission, isAllowed, onChange }: PermissionBoxProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const label =
    world.cluster === null
      ? t('users.computer.permissions')
      : t('users.computer.permissionsFor', { account: formatPrincipal(world, world.cluster.serviceAccount) });
  return (
    <GroupBox label={label}>
      <CheckBox isChecked={isAllowed} onChange={onChange}>
        {t(`users.computer.allow.${permission}`)}
      </CheckBox>
    </GroupBox>
  );
}

/** The New Object - Computer dialog, which prestages the computer object for a network name (O-5, O-6). */
export function NewComputerDialog({ world, commands, onClose }: ComputerDialogProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { fields, change, bind } = useDraft({ name: '', grantsPermissions: false });
  const command: Command = {
    type: 'createComputerObject',
    ...fields,
    name: fields.name.trim().toUpperCase(),
  };
  return (
    <CommandDialog
      title={t('users.computer.newTitle')}
      validation="onSubmit"
      commands={commands}
      changes={[command]}
      onClose={onClose}
    >
      <p>{t('users.wizard.createIn', { path: `${world.directory.domain}/Computers` })}</p>
      <TextField label={t('users.computer.name')} {...bind('name')} shouldFocus />
      <PermissionBox
        world={world}
        permission="takeOver"
        isAllowed={fields.grantsPermissions}
        onChange={(grantsPermissions) => change({ grantsPermissions })}
      />
    </CommandDialog>
  );
}

/** The property sheet of a network name's computer object (O-6). */
export function ComputerProperties({
  world,
  object,
  ...sheet
}: ComputerDialogProps & { readonly object: ComputerObject }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { name } = object;
  const saved = object.lacksPermissions !== true;
  const [isAllowed, setAllowed] = useState(saved);
  const action = isAllowed ? 'grantPermissions' : 'revokePermissions';
  const general = (
    <div className="k-stack">
      <TextField label={t('users.computer.name')} value={name} isReadOnly />
      <TextField
        label={t('users.computer.dnsName')}
        value={`${name.toLowerCase()}.${world.directory.domain}`}
        isReadOnly
      />
      <p>{t(object.prestaged === true ? 'users.computer.prestaged' : 'users.computer.createdByCluster')}</p>
      {object.disabled === true ? <p>{t('users.computer.isDisabled')}</p> : null}
    </div>
  );
  const security = (
    <PermissionBox world={world} permission="takeOver" isAllowed={isAllowed} onChange={setAllowed} />
  );
  return (
    <CommandSheet
      {...sheet}
      title={t('properties.of', { name })}
      hasApply
      validation="onSubmit"
      icon="computer"
      changes={isAllowed === saved ? [] : [{ type: 'changeComputerObject', name, action }]}
      tabs={[
        { id: 'general', label: t('users.properties.general'), content: general },
        { id: 'security', label: t('users.computer.security'), content: security },
      ]}
    />
  );
}

/** The property sheet of the Computers container (O-4, O-5). */
export function ComputersContainerProperties({ world, ...sheet }: ComputerDialogProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const saved = world.directory.allowsObjectCreation === true;
  const [granted, setGranted] = useState(saved);
  const used = countCreatedComputerObjects(world);
  const content = (
    <div className="k-stack">
      <PermissionBox world={world} permission="create" isAllowed={granted} onChange={setGranted} />
      <p>{t('users.computer.quota', { used, quota: COMPUTER_OBJECT_QUOTA })}</p>
    </div>
  );
  return (
    <CommandSheet
      {...sheet}
      title={t('properties.of', { name: t('users.container.computers') })}
      hasApply
      validation="onSubmit"
      icon="folder"
      changes={granted === saved ? [] : [{ type: 'allowObjectCreation', granted }]}
      tabs={[{ id: 'security', label: t('users.computer.security'), content }]}
    />
  );
}
