import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Resource } from '#domain';
import { listBasicParameters } from '#domain/selectors';
import { CommandSheet } from '../../shared/command-dialogs.tsx';
import { useDraft } from '../../shared/draft.ts';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import { createResourceDraft, hasRegistryPage, resourceDraftToCommands } from '../model/resource-draft.ts';
import { RegistryReplicationPage } from './registry-replication-page.tsx';
import { AdvancedPage } from './resource-advanced-page.tsx';
import { DependenciesPage, GeneralPage, ParametersPage } from './resource-pages.tsx';

/** A resource's property sheet (U-32). Some types also have a Registry Replication tab. */
export function ResourceSheet({
  world,
  commands,
  resource,
  onClose,
}: ClusterDialogProps & { resource: Resource }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const draft = useDraft(() => createResourceDraft(world, resource));
  const page = { world, resource, ...draft };
  const hasParameters = listBasicParameters(resource.resourceType).length > 0;
  return (
    <CommandSheet
      title={t('properties.title', { name: resource.name })}
      icon="resource"
      hasApply
      showsWarnings
      commands={commands}
      changes={resourceDraftToCommands(world, resource, draft.fields)}
      onClose={onClose}
      tabs={[
        { id: 'general', label: t('tab.general'), content: <GeneralPage {...page} /> },
        { id: 'dependencies', label: t('tab.dependencies'), content: <DependenciesPage {...page} /> },
        { id: 'advanced', label: t('tab.advanced'), content: <AdvancedPage {...page} /> },
        ...(hasParameters
          ? [{ id: 'parameters', label: t('tab.parameters'), content: <ParametersPage {...page} /> }]
          : []),
        ...(hasRegistryPage(resource.resourceType)
          ? [
              {
                id: 'registryReplication',
                label: t('tab.registryReplication'),
                content: <RegistryReplicationPage {...draft.bind('checkpoints')} />,
              },
            ]
          : []),
      ]}
    />
  );
}
