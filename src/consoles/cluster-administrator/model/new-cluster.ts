import type { CommandOf, ReasonCode, World } from '#domain';
import { validateRequiredNames, type WizardSpec, type WizardState } from '../../shared/wizard-machine.ts';

/** The input fields of the New Server Cluster wizard (U-21). */
export interface NewClusterFields {
  readonly domain: string;
  readonly cluster: string;
  readonly node: string;
  readonly address: string;
  readonly account: string;
  readonly password: string;
  /** A drive letter, `Local Quorum` or `Majority Node Set`. Empty selects the default. */
  readonly quorumDisk: string;
  /** Whether the Advanced (minimum) configuration option is selected. */
  readonly minimum: boolean;
}

/** The wizard's pages, in order. */
export const newClusterPageIds = [
  'welcome',
  'name',
  'computer',
  'analyzing',
  'address',
  'account',
  'proposed',
  'creating',
  'completing',
] as const;

export type NewClusterPageId = (typeof newClusterPageIds)[number];

const pageByReason: Partial<Readonly<Record<ReasonCode, NewClusterPageId>>> = {
  'name.empty': 'name',
  'name.tooLong': 'name',
  'name.invalidCharacters': 'name',
  'name.taken': 'name',
  'cluster.nameTaken': 'name',
  'domain.unknown': 'name',
  'node.unknown': 'computer',
  'node.notRunning': 'computer',
  'node.editionCannotCluster': 'computer',
  'node.alreadyMember': 'computer',
  'node.notInDomain': 'computer',
  'logon.nobody': 'computer',
  'logon.notLocalAdministrator': 'computer',
  'cluster.exists': 'computer',
  'nlb.onThisComputer': 'computer',
  'job.running': 'computer',
  'analysis.failed': 'analyzing',
  'quorum.noDisk': 'analyzing',
  'directory.unreachable': 'analyzing',
  'address.invalid': 'address',
  'address.taken': 'address',
  'address.wrongSubnet': 'address',
  'network.notForClients': 'address',
  'account.unknown': 'account',
  'password.missing': 'account',
  'account.wrongPassword': 'account',
  'account.mustChangePassword': 'account',
  'quorum.diskUnknown': 'proposed',
};

/** Defines the New Server Cluster wizard, which submits `createCluster`. */
export const newClusterWizardSpec: WizardSpec<NewClusterFields, NewClusterPageId> = {
  getPages: () => newClusterPageIds,
  buildCommand: buildCreateClusterCommand,
  findErrorPage: (reason) => pageByReason[reason] ?? null,
  findMissingInput: (page, fields) => {
    if (page === 'name') return validateRequiredNames(fields.cluster, fields.domain);
    if (page === 'computer') return validateRequiredNames(fields.node);
    if (page === 'account') return validateRequiredNames(fields.account);
    return null;
  },
};

/** Returns the initial wizard state, with `node` proposed as the first node. */
export function initialClusterWizardState(
  world: World,
  node: string,
): WizardState<NewClusterFields, NewClusterPageId> {
  return {
    page: 'welcome',
    fields: {
      domain: world.directory.domain,
      cluster: '',
      node,
      address: '',
      account: '',
      password: '',
      quorumDisk: '',
      minimum: false,
    },
  };
}

export function buildCreateClusterCommand(fields: NewClusterFields): CommandOf<'createCluster'> {
  return {
    type: 'createCluster',
    node: fields.node.trim(),
    cluster: fields.cluster.trim(),
    domain: fields.domain.trim(),
    address: fields.address,
    account: fields.account.trim(),
    password: fields.password,
    quorumDisk: fields.quorumDisk,
    ...(fields.minimum ? { minimum: true } : {}),
  };
}
