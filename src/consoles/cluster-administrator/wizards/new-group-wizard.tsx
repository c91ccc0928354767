import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { listClusterNodes } from '#domain/selectors';
import { DualListBox, TextField, Wizard } from '#ui';
import { useCommandWizard } from '../../shared/use-command-wizard.tsx';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import { initialGroupWizardState, newGroupWizardSpec } from '../model/new-group.ts';

/** The New Group wizard (U-23, E-25). */
export function NewGroupWizard({
  world,
  commands,
  onClose,
  onCreated,
}: ClusterDialogProps & { onCreated: (name: string) => void }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const wizard = useCommandWizard(
    newGroupWizardSpec,
    () => initialGroupWizardState,
    () => 'owners',
    commands,
  );
  const { fields, change, bind } = wizard.draft;
  return (
    <Wizard
      title={t('newGroup.title')}
      pageId={wizard.page}
      onPageChange={wizard.goTo}
      onFinish={() => wizard.submit() && onCreated(fields.group.trim())}
      onCancel={onClose}
      pages={[
        wizard.withValidation({
          id: 'group',
          title: t('newGroup.groupTitle'),
          subtitle: t('newGroup.groupSubtitle'),
          content: (
            <>
              <TextField label={t('field.name')} {...bind('group')} shouldFocus />
              <TextField label={t('field.description')} {...bind('description')} />
            </>
          ),
        }),
        wizard.withValidation({
          id: 'owners',
          title: t('newGroup.ownersTitle'),
          subtitle: t('newGroup.ownersSubtitle'),
          content: (
            <DualListBox
              availableLabel={t('field.availableNodes')}
              chosenLabel={t('field.preferredOwners')}
              options={listClusterNodes(world).map((node) => ({ id: node.name, label: node.name }))}
              chosenIds={fields.preferredOwners}
              onChange={(preferredOwners) => change({ preferredOwners })}
              isOrdered
            />
          ),
        }),
      ]}
    />
  );
}
