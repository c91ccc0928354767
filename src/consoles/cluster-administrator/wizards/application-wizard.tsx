import type { ComponentType, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { Wizard, WizardError, type WizardPage } from '#ui';
import { useWizardMachine, type WizardMachine } from '../../shared/use-wizard-machine.ts';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import {
  type ApplicationWizardFields,
  type ApplicationWizardPageId,
  getVirtualServerGroupName,
  initialApplicationWizardState,
  listApplicationWizardPages,
  type TypeSpecificPageId as TypePageId,
} from '../model/application.ts';
import { applicationWizardSpec, buildConfigureApplicationCommand } from '../model/application-spec.ts';
import type { ClusterAdminTranslator } from '../views/texts.ts';
import { ApplicationAdvancedPage, type ApplicationPageProps } from './application-advanced.tsx';
import {
  ApplicationDependenciesPage,
  ApplicationResourceChoicePage,
  GroupNamePage,
  NetworkNameAndAddressPage,
  ResourceGroupPage,
  ResourceNamePage,
  ResourceTypePage,
  SummaryPage,
  updateApplicationResource,
  VirtualServerPage,
} from './application-pages.tsx';
import { resourcePageComponents } from './resource-pages.tsx';
import { CompletingPage, WelcomePage } from './wizard-text-pages.tsx';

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
  const wizard = useWizardMachine<ApplicationWizardFields, ApplicationWizardPageId>(
    applicationWizardSpec,
    () => initialApplicationWizardState(world, group),
    () => 'completing',
    commands.query,
  );
  const { fields } = wizard;
  const order = listApplicationWizardPages(fields);
  return (
    <Wizard
      title={t('application.title')}
      pageId={wizard.page}
      onPageChange={(id) => wizard.goTo(order.find((page) => page === id) ?? 'welcome')}
      onCancel={onClose}
      onFinish={() => {
        const command = buildConfigureApplicationCommand(fields);
        if (commands.submit(command).ok) onCreated(command.group);
      }}
      pages={order.map((id) => pageFor(id, world, wizard, t))}
    />
  );
}

function pageFor(
  id: ApplicationWizardPageId,
  world: World,
  wizard: WizardMachine<ApplicationWizardFields, ApplicationWizardPageId>,
  t: ClusterAdminTranslator,
): WizardPage {
  const { fields, change } = wizard;
  const props = { world, fields, change };
  const gate = wizard.gate(id);
  const note = <WizardError reason={gate.nextDisabledReason} />;
  if (id === 'welcome') {
    const title = t('application.page.welcome.title');
    return { id, kind: 'welcome', title, content: <WelcomePage lines={t('application.welcome')} /> };
  }
  if (id === 'completing') {
    const content = (
      <CompletingPage lines={t('application.completing')}>
        <SummaryPage {...props} />
        {note}
      </CompletingPage>
    );
    return { id, kind: 'finish', title: t('application.page.completing.title'), ...gate, content };
  }
  const isOwn = isOwnPage(id);
  const name = fields.application.resource;
  return {
    id,
    title: isOwn ? t(`application.page.${id}.title`) : t(`newResource.page.${id}.title`),
    subtitle: isOwn ? t(`application.page.${id}.subtitle`) : t(`newResource.page.${id}.subtitle`, { name }),
    ...gate,
    content: (
      <>
        {isOwn ? <OwnContent id={id} {...props} /> : <TypeContent id={id} {...props} />}
        {note}
      </>
    ),
  };
}

function OwnContent({ id, ...props }: ApplicationPageProps & { id: OwnPage }): ReactNode {
  const Page = ownPages[id];
  return <Page {...props} />;
}

/** Reuses a type-specific page from the New Resource wizard for the application resource. */
function TypeContent({ id, ...props }: ApplicationPageProps & { id: TypePageId }): ReactNode {
  const Page = resourcePageComponents[id];
  return (
    <Page
      world={props.world}
      fields={{ ...props.fields.application, group: getVirtualServerGroupName(props.fields) }}
      change={(part) => updateApplicationResource(props, part)}
    />
  );
}
