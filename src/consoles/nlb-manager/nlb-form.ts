import type { BoundAddress, CommandOf, NlbHost, NlbMode, NlbPortRule, Reason, World } from '#domain';
import { defaultPortRule, findNodeByName, nicsOf, rows } from '#domain/selectors';
import {
  validateRequiredNames,
  validateRequiredParameter,
  type WizardSpec,
  type WizardState,
} from '../shared/wizard-machine.ts';

/** The input fields of the New Cluster and Add Host wizards. */
export interface NlbFields {
  readonly address: string;
  readonly mask: string;
  /** Additional cluster IP addresses. */
  readonly moreAddresses: readonly BoundAddress[];
  readonly name: string;
  readonly mode: NlbMode;
  readonly rules: readonly NlbPortRule[];
  /** The host name or IP address as typed. */
  readonly host: string;
  /** The resolved computer name. Empty until Connect succeeds. */
  readonly node: string;
  readonly adapter: string;
  readonly priority: number;
  readonly initialState: NlbHost['initialState'];
  /** Whether a suspended host stays suspended after a restart (B-19). */
  readonly retainSuspended: boolean;
}

/** The New Cluster wizard's pages, in order. */
export const nlbClusterPageIds = ['parameters', 'addresses', 'rules', 'connect', 'host'] as const;
/** The Add Host wizard's pages, in order. */
export const addHostPageIds = ['connect', 'host'] as const;
export type NlbWizardPageId = (typeof nlbClusterPageIds)[number];

/** Returns the lowest unused host priority number. */
export function findUnusedPriority(world: World): number {
  const taken = (world.nlb?.hosts ?? []).map(({ priority }) => priority);
  let priority = 1;
  while (taken.includes(priority)) priority += 1;
  return priority;
}

export function initialNlbWizardState(
  world: World,
  page: NlbWizardPageId,
): WizardState<NlbFields, NlbWizardPageId> {
  const fields: NlbFields = {
    address: '',
    mask: '',
    moreAddresses: [],
    name: '',
    mode: 'unicast',
    rules: [defaultPortRule],
    host: '',
    node: '',
    adapter: '',
    priority: findUnusedPriority(world),
    initialState: 'started',
    retainSuspended: false,
  };
  return { page, fields };
}

/** A network adapter as listed on the Connect page. */
export interface ListedAdapter {
  readonly id: string;
  readonly name: string;
  readonly address: string;
  readonly mask: string;
}

export function listHostAdapters(world: World, name: string): readonly ListedAdapter[] {
  const node = findNodeByName(world, name);
  return node === undefined
    ? []
    : nicsOf(world, node).map((nic) => ({
        id: nic.port.slice(nic.port.indexOf('/') + 1),
        name: nic.name,
        address: nic.address,
        mask: nic.mask,
      }));
}

/** Resolves a name or IP address to a computer name, or returns undefined if no computer matches. */
export function resolveToComputerName(world: World, typed: string): string | undefined {
  const byAddress = rows(world, 'nic').find(({ address }) => address !== '' && address === typed.trim());
  const node =
    byAddress === undefined ? findNodeByName(world, typed.trim()) : world.entities.node[byAddress.node];
  return node?.name;
}

export function buildCreateNlbClusterCommand(fields: NlbFields): CommandOf<'createNlbCluster'> {
  const { address, mask, moreAddresses, mode, rules } = fields;
  const { type: _type, ...host } = buildAddNlbHostCommand(fields);
  return {
    type: 'createNlbCluster',
    name: fields.name.trim(),
    address,
    mask,
    ...(moreAddresses.length === 0 ? {} : { moreAddresses: [...moreAddresses] }),
    mode,
    rules: [...rules],
    ...host,
  };
}

export function buildAddNlbHostCommand(fields: NlbFields): CommandOf<'addNlbHost'> {
  const { node, adapter, priority, initialState, retainSuspended } = fields;
  const host = { type: 'addNlbHost' as const, node, adapter, priority, initialState };
  return retainSuspended ? { ...host, retainSuspended } : host;
}

const parameterErrorCodes: readonly string[] = [
  'nlb.exists',
  'nlb.nameNotFull',
  'address.invalid',
  'address.taken',
  'mask.invalid',
];
const ruleErrorCodes: readonly string[] = ['nlb.portRange', 'nlb.rulesOverlap', 'nlb.affinityForUdp'];
const hostErrorCodes: readonly string[] = ['nlb.priorityRange', 'nlb.priorityTaken'];

function findErrorPage(reason: string): NlbWizardPageId {
  if (parameterErrorCodes.includes(reason)) return 'parameters';
  if (ruleErrorCodes.includes(reason)) return 'rules';
  return hostErrorCodes.includes(reason) ? 'host' : 'connect';
}

const notConnected: Reason = { reason: 'nlb.notConnected', params: {} };

function findMissingInput(page: NlbWizardPageId, fields: NlbFields): Reason | null {
  if (page === 'parameters')
    return (
      validateRequiredParameter('address', fields.address) ??
      validateRequiredParameter('mask', fields.mask) ??
      validateRequiredNames(fields.name)
    );
  return page === 'connect' && (fields.node === '' || fields.adapter === '') ? notConnected : null;
}

/** Defines the New Cluster wizard, which submits `createNlbCluster`. */
export const nlbClusterWizardSpec: WizardSpec<NlbFields, NlbWizardPageId> = {
  getPages: () => nlbClusterPageIds,
  buildCommand: buildCreateNlbClusterCommand,
  findErrorPage,
  findMissingInput,
};

/** Defines the Add Host wizard, which submits `addNlbHost`. */
export const addHostWizardSpec: WizardSpec<NlbFields, NlbWizardPageId> = {
  getPages: () => addHostPageIds,
  buildCommand: buildAddNlbHostCommand,
  findErrorPage,
  findMissingInput,
};
