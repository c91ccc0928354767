import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PolicyScope, UserRight, World } from '#domain';
import { exchangeGroups, isRightDefinedByPolicy, listPolicyRightHolders } from '#domain/selectors';
import { RadioGroup } from '#ui';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { UserRightSheet } from '../shared/user-right-sheet.tsx';
import { createPolicyRightCommandFactory } from './policy-settings.ts';

interface SheetProps extends ConsoleDialogProps {
  readonly world: World;
}

/** Edits a user right in a Group Policy object (O-19, O-32). */
export function PolicyRightSheet({
  policy,
  ...sheet
}: SheetProps & { readonly policy: PolicyScope; readonly right: UserRight }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { world, right } = sheet;
  const isUndefined = policy === 'nodes' && !isRightDefinedByPolicy(world, right);
  return (
    <UserRightSheet
      {...sheet}
      tabLabel={t('groupPolicy.tab')}
      before={listPolicyRightHolders(world, policy, right)}
      extraGroups={world.directory.domainPrepared ? exchangeGroups : []}
      note={t(`groupPolicy.note.${isUndefined ? 'notDefined' : policy}`)}
      commandOf={createPolicyRightCommandFactory(policy, right)}
    />
  );
}

/** Edits the security option that stops the domain from storing LAN Manager hashes (K-27). */
export function LmHashSheet({ world, ...sheet }: SheetProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const saved = world.directory.noLmHash === true;
  const [noLmHash, setNoLmHash] = useState(saved);
  const content = (
    <div className="k-stack">
      <RadioGroup
        label={t('groupPolicy.noLmHash')}
        options={(['enabled', 'disabled'] as const).map((id) => ({ id, label: t(`groupPolicy.${id}`) }))}
        value={noLmHash ? 'enabled' : 'disabled'}
        onChange={(id) => setNoLmHash(id === 'enabled')}
      />
      <p>{t('groupPolicy.note.domain')}</p>
    </div>
  );
  return (
    <CommandSheet
      {...sheet}
      title={t('properties.of', { name: t('groupPolicy.noLmHashTitle') })}
      hasApply
      validation="onSubmit"
      icon="key"
      changes={noLmHash === saved ? [] : [{ type: 'setDomainPolicy', noLmHash }]}
      tabs={[{ id: 'setting', label: t('groupPolicy.tab'), content }]}
    />
  );
}
