import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Wizard, WizardError } from '#ui';
import { useWizardMachine } from '../../shared/use-wizard-machine.ts';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import {
  buildCreateResourceCommand,
  initialResourceWizardState,
  listNewResourcePageIds,
  type NewResourceFields,
  type NewResourcePageId,
  newResourceWizardSpec,
  withDerivedResourceFields,
} from '../model/new-resource.ts';
import { resourcePageComponents } from './resource-pages.tsx';

/** The New Resource wizard (U-24), including the System Attendant pages (U-26, E-26 to E-30). */
export function NewResourceWizard({
  world,
  commands,
  group,
  onClose,
  onCreated,
}: ClusterDialogProps & { group: string; onCreated: (name: string) => void }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const wizard = useWizardMachine<NewResourceFields, NewResourcePageId>(
    newResourceWizardSpec,
    () => initialResourceWizardState(world, group),
    lastPage,
    commands.query,
  );
  const { fields } = wizard;
  const change = (part: Partial<NewResourceFields>) =>
    wizard.change(withDerivedResourceFields(world, fields, part));
  const pages = listNewResourcePageIds(fields);
  const gate = wizard.gate(wizard.page);
  return (
    <Wizard
      title={t('newResource.title')}
      pageId={wizard.page}
      onPageChange={(id) => wizard.goTo(pages.find((page) => page === id) ?? 'resource')}
      onCancel={onClose}
      onFinish={() => {
        const command = buildCreateResourceCommand(fields);
        if (commands.submit(command).ok) onCreated(command.resource);
      }}
      pages={pages.map((id) => {
        const Page = resourcePageComponents[id];
        const isShown = id === wizard.page;
        return {
          id,
          title: t(`newResource.page.${id}.title`),
          subtitle: t(`newResource.page.${id}.subtitle`, { name: fields.resource }),
          ...(isShown ? gate : { canNext: false }),
          content: (
            <>
              <Page world={world} fields={fields} change={change} />
              <WizardError reason={isShown ? gate.nextDisabledReason : undefined} />
            </>
          ),
        };
      })}
    />
  );
}

function lastPage(fields: NewResourceFields): NewResourcePageId {
  return listNewResourcePageIds(fields).at(-1) ?? 'dependencies';
}
