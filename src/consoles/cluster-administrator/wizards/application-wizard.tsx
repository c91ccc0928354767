import type { ComponentType, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Wizard, WizardError, type WizardPage } from '#ui';
import { useCommandWizard } from '../../shared/use-command-wizard.tsx';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import {
  type ApplicationWizardPageId,
  getVirtualServerGroupName,
  initialApplicationWizardState,
  listApplicationWizardPages,
  type TypeSpecificPageId as TypePageId,
} from '../model/application.ts';
import { applicationWizardSpec } from '../model/application-spec.ts';
import { resourcePageHeading } from '../views/resource-texts.ts';
import { ApplicationAdvancedPage, type ApplicationPageProps } from './application-advanced.tsx';
import {
  ApplicationDependenciesPage,
  ApplicationResourceChoicePage,
  GroupNamePage,
  getResourceDraft,
  NetworkNameAndAddressPage,
  ResourceGroupPage,
  ResourceNamePage,
  ResourceTypePage,
  SummaryPage,
  VirtualServerPage,
} from './application-pages.tsx';
import { Paragraphs } from './paragraphs.tsx';
import { resourcePageComponents } from './resource-pages.tsx';

type OwnPage = Exclude<ApplicationWizardPageId, TypePageId | 'welcome' | 'completing'>;

const ownPages: Readonly<Record<OwnPage, ComponentType<ApplicationPageProps>>> = {
  server: VirtualServerPage,
  resourceGroup: ResourceGroupPage,
  groupName: GroupNamePage,
  access: NetworkNameAndAddressPage,
  advanced: ApplicationAdvancedPage,
  application: ApplicationResourceChoicePage,
  type: ResourceTypePage,
  resourceName: ResourceNamePage,
  dependencies: ApplicationDependenciesPage,
};

const isOwnPage = (page: ApplicationWizardPageId): page is OwnPage => page in ownPages;

/** The Cluster Application wizard (U-25). It submits a single `configureApplication` command. */
export function ApplicationWizard({
  world,
  commands,
  group,
  onClose,
  onCreated,
}: ClusterDialogProps & { group: string; onCreated: (name: string) => void }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const wizard = useCommandWizard(
    applicationWizardSpec,
    () => initialApplicationWizardState(world, group),
    () => 'completing',
    commands,
  );
  const { fields } = wizard.draft;
  const props = { world, ...wizard.draft };
  const buildPage = (id: ApplicationWizardPageId): WizardPage<ApplicationWizardPageId> => {
    if (id === 'welcome') {
      const title = t('application.page.welcome.title');
      return { id, kind: 'welcome', title, content: <Paragraphs lines={t('application.welcome')} /> };
    }
    if (id === 'completing') {
      const gate = wizard.gate(id);
      const content = (
        <>
          <Paragraphs lines={t('application.completing')} />
          <SummaryPage {...props} />
          <WizardError reason={gate.nextDisabledReason} />
        </>
      );
      return { id, kind: 'finish', title: t('application.page.completing.title'), ...gate, content };
    }
    if (isOwnPage(id)) {
      const Page = ownPages[id];
      return wizard.withValidation({
        id,
        title: t(`application.page.${id}.title`),
        subtitle: t(`application.page.${id}.subtitle`),
        content: <Page {...props} />,
      });
    }
    // The type-specific pages are those of the New Resource wizard.
    const Page = resourcePageComponents[id];
    return wizard.withValidation({
      id,
      ...resourcePageHeading(t, id, fields.application),
      content: <Page world={world} {...getResourceDraft(props)} />,
    });
  };
  return (
    <Wizard
      title={t('application.title')}
      pages={listApplicationWizardPages(fields).map(buildPage)}
      pageId={wizard.page}
      onPageChange={wizard.goTo}
      onFinish={() => wizard.submit() && onCreated(getVirtualServerGroupName(fields))}
      onCancel={onClose}
    />
  );
}
