import type {
  CommandOf,
  NewVirtualServerFields,
  Reason,
  ReasonCode,
  ReasonParams,
  VirtualServerResourceFields,
} from '#domain';
import { validateRequiredNames, type WizardSpec } from '../../shared/wizard-machine.ts';
import {
  type ApplicationWizardFields,
  type ApplicationWizardPageId,
  getExistingGroupName,
  getOriginalGroupDraft,
  getSelectedGroupDraft,
  getVirtualServerGroupName,
  getVirtualServerResourceNames,
  listApplicationWizardPages,
  type VirtualServerResourceDraft,
} from './application.ts';
import {
  buildCreateResourceCommand,
  isNetworkNameError,
  isResourceNameError,
  type NewResourcePageId,
  newResourceWizardSpec,
} from './new-resource.ts';

/** Defines the Cluster Application wizard, which submits `configureApplication`. */
export const applicationWizardSpec: WizardSpec<ApplicationWizardFields, ApplicationWizardPageId> = {
  getPages: listApplicationWizardPages,
  buildCommand: (fields) => buildConfigureApplicationCommand(withPlaceholderName(fields)),
  findErrorPage: findPageForRejection,
  findMissingInput: missingFields,
};

/**
 * Supplies a placeholder resource name. The type is selected before the name is entered, and an empty name
 * would hide every other validation error.
 */
function withPlaceholderName(fields: ApplicationWizardFields): ApplicationWizardFields {
  const { application } = fields;
  if (application.resource.trim() !== '') return fields;
  const resource = `${getVirtualServerGroupName(fields)} ${application.resourceType}`;
  return { ...fields, application: { ...application, resource } };
}

export function buildConfigureApplicationCommand(
  fields: ApplicationWizardFields,
): CommandOf<'configureApplication'> {
  return {
    type: 'configureApplication',
    group: getVirtualServerGroupName(fields),
    virtualServer: fields.server === 'existing' ? null : newServer(fields),
    application: fields.wantsApplication ? applicationResource(fields) : null,
  };
}

function applicationResource(
  fields: ApplicationWizardFields,
): CommandOf<'configureApplication'>['application'] {
  const {
    type: _type,
    group: _group,
    incomplete: _incomplete,
    ...rest
  } = buildCreateResourceCommand(fields.application);
  return rest;
}

function newServer(fields: ApplicationWizardFields): NewVirtualServerFields {
  const names = getVirtualServerResourceNames(fields);
  const { address, mask, network, enableNetbios, networkName, requireDns, requireKerberos } = fields;
  return {
    existingGroup: getExistingGroupName(fields),
    description: getSelectedGroupDraft(fields).description.trim(),
    policy: changedPolicy(fields),
    ipAddress: newPart(names.ip, fields.ip, { address, mask, network, enableNetbios }),
    networkName: newPart(names.name, fields.name, {
      networkName: networkName.trim(),
      requireDns,
      requireKerberos,
    }),
  };
}

function newPart(
  resource: string,
  { description, possibleOwners }: VirtualServerResourceDraft,
  parameters: VirtualServerResourceFields['parameters'],
): VirtualServerResourceFields {
  return { resource, description: description.trim(), possibleOwners: [...possibleOwners], parameters };
}

/** Returns only the policy settings that differ from the group's original values. */
function changedPolicy(fields: ApplicationWizardFields): NewVirtualServerFields['policy'] {
  const [before, after] = [getOriginalGroupDraft(fields), getSelectedGroupDraft(fields)];
  const differs = (key: 'preferredOwners' | 'failback'): boolean =>
    JSON.stringify(before[key]) !== JSON.stringify(after[key]);
  const { failoverThreshold, failoverPeriodHours, failback } = after;
  return {
    ...(differs('preferredOwners') ? { preferredOwners: [...after.preferredOwners] } : {}),
    ...(failoverThreshold === before.failoverThreshold ? {} : { failoverThreshold }),
    ...(failoverPeriodHours === before.failoverPeriodHours ? {} : { failoverPeriodHours }),
    ...(differs('failback') ? { failback } : {}),
  };
}

function missingFields(page: ApplicationWizardPageId, fields: ApplicationWizardFields): Reason | null {
  switch (page) {
    case 'server':
      return fields.server === 'existing' ? validateRequiredNames(fields.existingServer) : null;
    case 'resourceGroup':
      return fields.groupChoice === 'existing' ? validateRequiredNames(fields.existingGroup) : null;
    case 'groupName':
      return validateRequiredNames(getSelectedGroupDraft(fields).name);
    case 'access':
      return validateRequiredNames(fields.networkName) ?? missingAddress(fields.address);
    case 'advanced': {
      const names = getVirtualServerResourceNames(fields);
      return validateRequiredNames(names.ip, names.name);
    }
    case 'resourceName':
      return validateRequiredNames(fields.application.resource);
    case 'parameters':
    case 'dataDirectory':
      return newResourceWizardSpec.findMissingInput(page, fields.application);
    default:
      return null;
  }
}

/** Rejects an empty IP address as invalid. The engine's own message would show the raw parameter name. */
function missingAddress(address: string): Reason | null {
  return address === '' ? { reason: 'address.invalid', params: { address } } : null;
}

/** The parameters on the Access Information page. All others are advanced properties. */
const accessParameters: readonly unknown[] = ['address', 'networkName'];

/** Returns the page on which the user can fix a rejection, based on the `part` that the engine reports. */
function findPageForRejection(
  reason: ReasonCode,
  fields: ApplicationWizardFields,
  params: ReasonParams,
): ApplicationWizardPageId | null {
  if (reason === 'application.nothingToDo') return 'application';
  switch (params['part']) {
    case 'group':
      return reason.startsWith('name.') ? 'groupName' : ownerPage(reason);
    case 'policy':
      return 'advanced';
    case 'ipAddress':
      if (reason === 'parameter.missing')
        return accessParameters.includes(params['parameter']) ? 'access' : 'advanced';
      return reason.startsWith('address.') ? 'access' : 'advanced';
    case 'networkName':
      // This error does not say which name is empty, but `missingFields` has already checked the network name.
      if (reason === 'name.empty') return 'advanced';
      return isResourceNameError(getVirtualServerResourceNames(fields).name, params) ||
        !reason.startsWith('name.')
        ? 'advanced'
        : 'access';
    case 'application':
      return findApplicationResourcePage(reason, fields, params);
    default:
      return fields.server === 'new' && fields.groupChoice === 'existing' && reason === 'group.unknown'
        ? 'resourceGroup'
        : 'server';
  }
}

/** Returns the page for a group error: Resource Group if the group is unknown, else Advanced Properties. */
const ownerPage = (reason: ReasonCode): ApplicationWizardPageId =>
  reason === 'group.unknown' ? 'resourceGroup' : 'advanced';

const equivalentPages: Partial<Readonly<Record<NewResourcePageId, ApplicationWizardPageId>>> = {
  resource: 'type',
  owners: 'dependencies',
};

function findApplicationResourcePage(
  reason: ReasonCode,
  fields: ApplicationWizardFields,
  params: ReasonParams,
): ApplicationWizardPageId | null {
  if (reason.startsWith('name.') && params['parameter'] === undefined)
    return isNetworkNameError(withPlaceholderName(fields).application, params)
      ? 'parameters'
      : 'resourceName';
  const page = newResourceWizardSpec.findErrorPage(reason, fields.application, params);
  if (page === null || page === 'summary') return null;
  return equivalentPages[page] ?? (page as ApplicationWizardPageId);
}
