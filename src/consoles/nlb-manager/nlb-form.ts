import type { BoundAddress, CommandOf, NlbHost, NlbMode, NlbPortRule, Reason, World } from '#domain';
import { defaultPortRule, nicsOf, nodeNamed, rows } from '#domain/selectors';
import { required, requiredValue, type WizardSpec, type WizardState } from '../shared/wizard-machine.ts';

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
export const clusterPages = ['parameters', 'addresses', 'rules', 'connect', 'host'] as const;
/** The Add Host wizard's pages, in order. */
export const hostPages = ['connect', 'host'] as const;
export type NlbPage = (typeof clusterPages)[number];

/** Returns the lowest unused host priority number. */
export function freePriority(world: World): number {
  const taken = (world.nlb?.hosts ?? []).map(({ priority }) => priority);
  let priority = 1;
  while (taken.includes(priority)) priority += 1;
  return priority;
}

export function newNlb(world: World, page: NlbPage): WizardState<NlbFields, NlbPage> {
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
    priority: freePriority(world),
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

export function adaptersOf(world: World, name: string): readonly ListedAdapter[] {
  const node = nodeNamed(world, name);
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
export function connectTo(world: World, typed: string): string | undefined {
  const byAddress = rows(world, 'nic').find(({ address }) => address !== '' && address === typed.trim());
  const node = byAddress === undefined ? nodeNamed(world, typed.trim()) : world.entities.node[byAddress.node];
  return node?.name;
}

export function clusterCommand(fields: NlbFields): CommandOf<'createNlbCluster'> {
  const { address, mask, moreAddresses, mode, rules } = fields;
  const { type: _type, ...host } = hostCommand(fields);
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

export function hostCommand(fields: NlbFields): CommandOf<'addNlbHost'> {
  const { node, adapter, priority, initialState, retainSuspended } = fields;
  const host = { type: 'addNlbHost' as const, node, adapter, priority, initialState };
  return retainSuspended ? { ...host, retainSuspended } : host;
}

const onParameters: readonly string[] = [
  'nlb.exists',
  'nlb.nameNotFull',
  'address.invalid',
  'address.taken',
  'mask.invalid',
];
const onRules: readonly string[] = ['nlb.portRange', 'nlb.rulesOverlap', 'nlb.affinityForUdp'];
const onHost: readonly string[] = ['nlb.priorityRange', 'nlb.priorityTaken'];

function pageOf(reason: string): NlbPage {
  if (onParameters.includes(reason)) return 'parameters';
  if (onRules.includes(reason)) return 'rules';
  return onHost.includes(reason) ? 'host' : 'connect';
}

const notConnected: Reason = { reason: 'nlb.notConnected', params: {} };

function missingOn(page: NlbPage, fields: NlbFields): Reason | null {
  if (page === 'parameters')
    return (
      requiredValue('address', fields.address) ?? requiredValue('mask', fields.mask) ?? required(fields.name)
    );
  return page === 'connect' && (fields.node === '' || fields.adapter === '') ? notConnected : null;
}

/** Defines the New Cluster wizard, which submits `createNlbCluster`. */
export const clusterWizard: WizardSpec<NlbFields, NlbPage> = {
  pagesOf: () => clusterPages,
  commandOf: clusterCommand,
  pageOf,
  missingOn,
};

/** Defines the Add Host wizard, which submits `addNlbHost`. */
export const hostWizard: WizardSpec<NlbFields, NlbPage> = {
  pagesOf: () => hostPages,
  commandOf: hostCommand,
  pageOf,
  missingOn,
};
