import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Wizard } from '#ui';
import { createDraft } from '../../shared/draft.ts';
import { useCommandWizard } from '../../shared/use-command-wizard.tsx';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import {
  initialResourceWizardState,
  listNewResourcePageIds,
  newResourceWizardSpec,
  withDerivedResourceFields,
} from '../model/new-resource.ts';
import { resourcePageHeading } from '../views/resource-texts.ts';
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
  const wizard = useCommandWizard(
    newResourceWizardSpec,
    () => initialResourceWizardState(world, group),
    (fields) => listNewResourcePageIds(fields).at(-1) ?? 'dependencies',
    commands,
  );
  const { fields } = wizard.draft;
  const draft = createDraft(fields, (part) =>
    wizard.draft.change(withDerivedResourceFields(world, fields, part)),
  );
  return (
    <Wizard
      title={t('newResource.title')}
      pageId={wizard.page}
      onPageChange={wizard.goTo}
      onFinish={() => wizard.submit() && onCreated(fields.resource.trim())}
      onCancel={onClose}
      pages={listNewResourcePageIds(fields).map((id) => {
        const Page = resourcePageComponents[id];
        return wizard.withValidation({
          id,
          ...resourcePageHeading(t, id, fields),
          content: <Page world={world} {...draft} />,
        });
      })}
    />
  );
}
