import type { World } from '#domain';
import {
  defaultFailoverPolicy,
  findClientNetworkForAddress,
  findGroupByName,
  findNetworkByName,
  isVirtualServer,
  listClusterNodes,
  listGroupResources,
  listVirtualServerGroups,
} from '#domain/selectors';
import type { WizardState } from '../../shared/wizard-machine.ts';
import { createGroupDraft, type GroupDraft } from './group-draft.ts';
import {
  initialResourceWizardState,
  listNewResourcePageIds,
  type NewResourceFields,
} from './new-resource.ts';

type GroupDrafts = Readonly<Record<string, GroupDraft>>;

/** The General tab settings of the new IP Address or Network Name resource. */
export interface VirtualServerResourceDraft {
  /** The resource name, or null to derive it from the group name. */
  readonly resource: string | null;
  readonly description: string;
  readonly possibleOwners: readonly string[];
}

/** The input fields of the Cluster Application wizard (U-25). */
export interface ApplicationWizardFields {
  readonly server: 'new' | 'existing';
  /** The name of a group that is already a virtual server. */
  readonly existingServer: string;
  readonly groupChoice: 'new' | 'existing';
  /** The name of the group to turn into a virtual server. */
  readonly existingGroup: string;
  /** Each group's settings when the wizard opened, by group name. The empty name denotes a new group. */
  readonly groups: GroupDrafts;
  /** Edited settings by group name, so that edits survive switching to another group and back. */
  readonly changedGroups: GroupDrafts;
  readonly ip: VirtualServerResourceDraft;
  readonly name: VirtualServerResourceDraft;
  readonly address: string;
  readonly mask: string;
  readonly network: string;
  readonly enableNetbios: boolean;
  readonly networkName: string;
  readonly requireDns: boolean;
  readonly requireKerberos: boolean;
  readonly wantsApplication: boolean;
  /** The New Resource fields for the application resource, which goes in the virtual server's group. */
  readonly application: NewResourceFields;
}

/** The IDs of the type-specific pages that follow Dependencies in the New Resource wizard, except Summary. */
export type TypeSpecificPageId = Exclude<
  ReturnType<typeof listNewResourcePageIds>[number],
  'resource' | 'owners' | 'dependencies' | 'summary'
>;

export type ApplicationWizardPageId =
  | 'welcome'
  | 'server'
  | 'resourceGroup'
  | 'groupName'
  | 'access'
  | 'advanced'
  | 'application'
  | 'type'
  | 'resourceName'
  | 'dependencies'
  | TypeSpecificPageId
  | 'completing';

const serverPages: readonly ApplicationWizardPageId[] = ['resourceGroup', 'groupName', 'access', 'advanced'];

function isTypePage(page: ReturnType<typeof listNewResourcePageIds>[number]): page is TypeSpecificPageId {
  return page !== 'resource' && page !== 'owners' && page !== 'dependencies' && page !== 'summary';
}

/** Returns the IDs of the wizard's pages for the current selections, in order. */
export function listApplicationWizardPages(
  fields: ApplicationWizardFields,
): readonly ApplicationWizardPageId[] {
  return [
    'welcome',
    'server',
    ...(fields.server === 'new' ? serverPages : []),
    'application',
    ...(fields.wantsApplication
      ? ([
          'type',
          'resourceName',
          'dependencies',
          ...listNewResourcePageIds(fields.application).filter(isTypePage),
        ] as const)
      : []),
    'completing',
  ];
}

/** Returns the settings of the virtual server's group, including any edits. */
export function getSelectedGroupDraft(fields: ApplicationWizardFields): GroupDraft {
  const key = getExistingGroupName(fields);
  return fields.changedGroups[key] ?? getOriginalGroupDraft(fields);
}

/** Returns the settings of the virtual server's group before any edits. */
export function getOriginalGroupDraft(fields: ApplicationWizardFields): GroupDraft {
  return fields.groups[getExistingGroupName(fields)] ?? newGroupDraft;
}

/** Returns a field update that applies `part` to the selected group's settings. */
export function patchSelectedGroupDraft(
  fields: ApplicationWizardFields,
  part: Partial<GroupDraft>,
): Partial<ApplicationWizardFields> {
  const changed = { ...getSelectedGroupDraft(fields), ...part };
  return { changedGroups: { ...fields.changedGroups, [getExistingGroupName(fields)]: changed } };
}

/** Extends a field update with the network and subnet mask that match its address or network. */
export function withMatchingNetwork(
  world: World,
  change: Partial<ApplicationWizardFields>,
): Partial<ApplicationWizardFields> {
  const network =
    change.network === undefined
      ? findClientNetworkForAddress(world, change.address ?? '')
      : findNetworkByName(world, change.network);
  return network === undefined ? change : { network: network.name, mask: network.mask, ...change };
}

/** Returns the name that the virtual server's group will have. */
export function getVirtualServerGroupName(fields: ApplicationWizardFields): string {
  return fields.server === 'existing' ? fields.existingServer : getSelectedGroupDraft(fields).name.trim();
}

/** Returns the IP Address and Network Name resource names. As in Windows, the defaults end with the type. */
export function getVirtualServerResourceNames(fields: ApplicationWizardFields): {
  readonly ip: string;
  readonly name: string;
} {
  const group = getSelectedGroupDraft(fields).name.trim();
  return {
    ip: fields.ip.resource?.trim() ?? `${group} IP Address`,
    name: fields.name.resource?.trim() ?? `${group} Network Name`,
  };
}

/** Lists possible dependencies: the group's existing resources and those that the wizard creates. */
export function listApplicationDependencyOptions(
  world: World,
  fields: ApplicationWizardFields,
): readonly string[] {
  const used = fields.server === 'existing' ? fields.existingServer : getExistingGroupName(fields);
  const group = findGroupByName(world, used);
  const existing =
    group === undefined ? [] : listGroupResources(world, group).map((resource) => resource.name);
  if (fields.server === 'existing') return existing;
  const { ip, name } = getVirtualServerResourceNames(fields);
  return [...existing, ip, name];
}

/** Returns the name of the selected existing group, or an empty string for a new group. */
export function getExistingGroupName(fields: ApplicationWizardFields): string {
  return fields.groupChoice === 'new' ? '' : fields.existingGroup;
}

/** The engine's defaults for a new group. */
const newGroupDraft: GroupDraft = {
  name: '',
  description: '',
  preferredOwners: [],
  ...defaultFailoverPolicy,
};

/** Returns the initial wizard state. `group` is the selected group's name, or empty if none is selected. */
export function initialApplicationWizardState(
  world: World,
  group: string,
): WizardState<ApplicationWizardFields, ApplicationWizardPageId> {
  const found = findGroupByName(world, group);
  const isServer = found !== undefined && isVirtualServer(world, found);
  const owners = listClusterNodes(world).map((node) => node.name);
  const part: VirtualServerResourceDraft = { resource: null, description: '', possibleOwners: owners };
  const { fields } = initialResourceWizardState(world, group);
  const drafts = Object.values(world.entities.group).map(
    (row) => [row.name, createGroupDraft(world, row)] as const,
  );
  return {
    page: 'welcome',
    fields: {
      server: isServer ? 'existing' : 'new',
      existingServer: isServer ? group : (listVirtualServerGroups(world)[0]?.name ?? ''),
      groupChoice: found === undefined || isServer ? 'new' : 'existing',
      existingGroup: found === undefined || isServer ? '' : group,
      groups: Object.fromEntries(drafts),
      changedGroups: {},
      ip: part,
      name: part,
      address: '',
      mask: fields.parameters.mask ?? '',
      network: fields.parameters.network ?? '',
      enableNetbios: true,
      networkName: '',
      requireDns: false,
      requireKerberos: false,
      wantsApplication: true,
      application: { ...fields, group: '' },
    },
  };
}
