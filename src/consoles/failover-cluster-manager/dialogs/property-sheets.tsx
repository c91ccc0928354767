// The property sheets. They have the drafts and most of the pages of Cluster Administrator's.
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClusterNetwork, Command, Resource } from '#domain';
import { getDynamicQuorum, listBasicParameters } from '#domain/selectors';
import { NumberField, RadioGroup, TextField } from '#ui';
import type { ClusterObject } from '../../cluster-administrator/model/cluster-object.ts';
import {
  createNetworkDraft,
  networkDraftToCommands,
} from '../../cluster-administrator/model/network-draft.ts';
import {
  createResourceDraft,
  resourceDraftToCommands,
} from '../../cluster-administrator/model/resource-draft.ts';
import { GroupSheet } from '../../cluster-administrator/properties/group-sheet.tsx';
import { AdvancedPage } from '../../cluster-administrator/properties/resource-advanced-page.tsx';
import { DependenciesPage, GeneralPage } from '../../cluster-administrator/properties/resource-pages.tsx';
import { ResourceParameterForm } from '../../cluster-administrator/properties/resource-parameter-form.tsx';
import { CommandSheet } from '../../shared/command-dialogs.tsx';
import { useDraft } from '../../shared/draft.ts';
import type { ManagerDialogProps } from '../dialog-props.ts';

/** The parameters that a current cluster no longer has, or does not let an administrator change. */
const HIDDEN_PARAMETERS = ['requireDns', 'requireKerberos', 'interactWithDesktop', 'disk'];
const settingKeys = ['sameSubnetThreshold', 'quarantineThreshold', 'quarantineDurationSeconds'] as const;

export function PropertiesSheet({
  object,
  ...props
}: ManagerDialogProps & { object: ClusterObject }): ReactNode {
  const { entities } = props.world;
  const group = object.kind === 'group' && entities.group[object.id];
  const resource = object.kind === 'resource' && entities.resource[object.id];
  const network = object.kind === 'network' && entities.network[object.id];
  if (group) return <GroupSheet {...props} group={group} />;
  if (resource) return <ResourceSheet {...props} resource={resource} />;
  if (network) return <NetworkSheet {...props} network={network} />;
  return object.kind === 'cluster' && <ClusterSheet {...props} />;
}

function Sheet(
  props: Pick<ManagerDialogProps, 'commands' | 'onClose'> & {
    readonly name: string;
    readonly changes: readonly Command[];
    readonly tabs: Readonly<
      Partial<Record<'general' | 'dependencies' | 'policies' | 'parameters' | 'membership', ReactNode>>
    >;
  },
): ReactNode {
  const { t } = useTranslation(['consoles-failover', 'consoles-cluadmin']);
  const { name, tabs, commands, changes, onClose } = props;
  return (
    <CommandSheet
      {...{ commands, changes, onClose }}
      title={t('consoles-cluadmin:properties.title', { name })}
      hasApply
      showsWarnings
      tabs={(Object.keys(tabs) as (keyof typeof tabs)[])
        .filter((id) => tabs[id])
        .map((id) => ({ id, label: t(`tab.${id}`), content: tabs[id] }))}
    />
  );
}

function ResourceSheet({ resource, ...props }: ManagerDialogProps & { resource: Resource }): ReactNode {
  const { world } = props;
  const draft = useDraft(() => createResourceDraft(world, resource));
  const page = { world, resource, ...draft };
  const values = draft.fields.parameters;
  const parameters = listBasicParameters(resource.resourceType).filter(
    ({ key }) => !HIDDEN_PARAMETERS.includes(key),
  );
  return (
    <Sheet
      {...props}
      name={resource.name}
      changes={resourceDraftToCommands(world, resource, draft.fields)}
      tabs={{
        general: <GeneralPage {...page} />,
        dependencies: <DependenciesPage {...page} />,
        policies: <AdvancedPage {...page} />,
        parameters: parameters.length > 0 && (
          <ResourceParameterForm
            {...{ world, parameters, values }}
            onChange={(part) => draft.change({ parameters: { ...values, ...part } })}
          />
        ),
      }}
    />
  );
}

function NetworkSheet({ network, ...props }: ManagerDialogProps & { network: ClusterNetwork }): ReactNode {
  const { t } = useTranslation('consoles-failover');
  const { fields, bind } = useDraft(() => createNetworkDraft(network));
  const roles = (['all', 'internal', 'disabled'] as const).map((id) => ({
    id,
    label: t(`networkRole.${id}`),
  }));
  const general = (
    <>
      <TextField label={t('column.name')} {...bind('name')} />
      <RadioGroup label={t('column.clusterUse')} options={roles} {...bind('role')} />
    </>
  );
  return (
    <Sheet
      {...props}
      name={network.name}
      changes={networkDraftToCommands(network, fields)}
      tabs={{ general }}
    />
  );
}

function ClusterSheet(props: ManagerDialogProps): ReactNode {
  const { t } = useTranslation('consoles-failover');
  const name = props.world.cluster?.name ?? '';
  const { settings } = getDynamicQuorum(props.world);
  const { fields, bind } = useDraft({ name, ...settings });
  const changed = settingKeys.filter((key) => fields[key] !== settings[key]);
  const changes: readonly Command[] = [
    ...changed.map((key) => ({ type: 'setMembershipSettings', [key]: fields[key] }) as const),
    ...(fields.name.trim() === name ? [] : [{ type: 'renameCluster', name: fields.name.trim() } as const]),
  ];
  const membership = (
    <>
      {settingKeys.map((key) => (
        <NumberField key={key} label={t(`field.${key}`)} min={0} {...bind(key)} />
      ))}
      <p>{t('membershipNote')}</p>
    </>
  );
  const general = <TextField label={t('column.name')} {...bind('name')} />;
  return <Sheet {...props} name={name} changes={changes} tabs={{ general, membership }} />;
}
