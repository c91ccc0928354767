import { formFailoverCluster, setRemoteWitness } from '#session';
import type { InitialState } from './given-schema.ts';
import { type LabBuilder, quorumLetter } from './lab-builder.ts';
import { describeLab } from './lab-directory.ts';
import { ISCSI_NETWORK_NAME } from './lab-setup.ts';
import { groupPropertiesCommand } from './properties.ts';
import type { Validator } from './validator.ts';

export const AVAILABLE_STORAGE = 'Available Storage';

const DEFAULT_USERS = 500;
const WITNESS_DISK = `Disk ${quorumLetter}:`;

export const getGivenQuorum = ({ quorum = 'disk' }: InitialState): Extract<InitialState['quorum'], object> =>
  typeof quorum === 'string' ? { kind: quorum } : quorum;

/** Returns the user count of each file server role, by name. */
export const planFileServerUsers = ({ fileServers = [] }: InitialState) =>
  Object.fromEntries(
    fileServers.map(({ name, users = DEFAULT_USERS }) => [name, { users, storageGroups: 1 }]),
  );

/** Lists the groups and resources that a scenario can name only in a current cluster. */
export function listCurrentClusterNames(
  given: InitialState,
): Readonly<Record<'group' | 'resource', readonly string[]>> {
  if (getGivenQuorum(given).kind !== 'dynamic') return { group: [], resource: [] };
  const roles = (given.fileServers ?? []).map(({ name }) => name);
  const resources = roles.flatMap((name) => [
    `IP (${name})`,
    `Name (${name})`,
    `Disk (${name})`,
    `File Server (\\\\${name})`,
  ]);
  return {
    group: [AVAILABLE_STORAGE, ...roles],
    resource: ['File Share Witness', 'Cloud Witness', ...resources],
  };
}

const keysOf2003 = [
  'evs',
  'profile',
  'servicePack',
  'backups',
  'prepared',
  'recipientPolicies',
  'clients',
  'usersFrom',
  'owaName',
  'editions',
  'nlb',
] as const;

/** Reports the keys and values that belong to the other generation. */
export function validateGeneration(given: InitialState, validator: Validator): void {
  const { kind, witness } = getGivenQuorum(given);
  validator.requireDynamicQuorum(given, 'fileServers');
  if (typeof witness === 'string') validator.at('quorum').requireDynamicQuorum({ witness }, 'witness');
  if (kind !== 'dynamic') return;
  if (typeof witness === 'boolean')
    validator
      .at('quorum', 'witness')
      .report('value.rule', { rule: 'The witness of a `dynamic` quorum is disk, share or cloud.' });
  for (const key of keysOf2003.filter((one) => given[one] !== undefined))
    validator.at(key).report('value.rule', { rule: 'This key cannot be used with a `dynamic` quorum.' });
}

/** Creates a cluster that has no witness, with drive Q in Available Storage. */
export function buildCurrentCluster(builder: LabBuilder): void {
  const nodes = builder.plan.nodes.slice(0, builder.plan.members);
  if (nodes.length === 0) return;
  builder.submitWhenAllowed({ ...formFailoverCluster(describeLab({ nodes })), noStorage: true });
  builder.awaitOnline('Cluster Group');
  if (builder.plan.storage === 'iscsi')
    builder.submitWhenAllowed({
      type: 'setNetworkProperties',
      network: ISCSI_NETWORK_NAME,
      role: 'disabled',
    });
  builder.addResource(AVAILABLE_STORAGE, { name: WITNESS_DISK, type: 'Physical Disk', disk: quorumLetter });
  builder.submitWhenAllowed({ type: 'onlineGroup', group: AVAILABLE_STORAGE });
  builder.awaitOnline(AVAILABLE_STORAGE);
}

export function buildWitness(builder: LabBuilder, given: InitialState): void {
  const { witness } = getGivenQuorum(given);
  if (typeof witness !== 'string') return;
  builder.submitWhenAllowed(
    witness === 'disk'
      ? { type: 'setWitness', witness: { kind: 'disk', resource: WITNESS_DISK } }
      : setRemoteWitness({ ...describeLab({}), quorum: witness }),
  );
}

export function buildFileServers(builder: LabBuilder, { fileServers = [] }: InitialState): void {
  for (const [index, role] of fileServers.entries()) {
    const { name } = role;
    const [disk, address] = [`Disk (${name})`, `10.1.2.${index + 1}`];
    builder.addResource(AVAILABLE_STORAGE, { name: disk, type: 'Physical Disk' });
    builder.submitWhenAllowed({ type: 'addFileServerRole', group: name, address, disks: [disk] });
    builder.submitWhenAllowed({
      type: 'renameResource',
      resource: `IP Address ${address}`,
      name: `IP (${name})`,
    });
    builder.submitWhenAllowed({ type: 'renameResource', resource: name, name: `Name (${name})` });
    builder.submitIfPresent(groupPropertiesCommand(name, role));
    builder.awaitOnline(name);
  }
}
