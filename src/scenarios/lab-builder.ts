import type { Command, CommandResult, Reason, ResourceTypeName, World, WorldSetup } from '#domain';
import {
  findGroupByName,
  findNodeByName,
  findResourceByName,
  getGroupOwnerName,
  groupState,
  listClusterNodes,
  listGroupResources,
  nodeState,
  resourceState,
  rows,
  runningJobs,
  sameName,
} from '#domain/selectors';
import { HOUR_MS } from '#kernel';
import {
  configurePrivateConnection,
  configurePublicConnection,
  createDomainSetup,
  formatDisk,
  formCluster,
  installExchange,
  type ScriptTarget,
  simulateUntil,
} from '#session';
import { getDefaultParameters } from './default-parameters.ts';
import type { GivenResource } from './given-schema.ts';
import { describeLab, witnessShare } from './lab-directory.ts';
import {
  getAdapterPortForNetwork,
  getPublicNetworkName,
  ISCSI_NETWORK_NAME,
  ISCSI_PORTAL_ADDRESS,
  type LabInventory,
  STORAGE_ARRAY_NAME,
} from './lab-setup.ts';
import { configureResourceCommands } from './properties.ts';

export const quorumLetter = 'Q';
/** The drive letters available for shared data disks. Local drives and the quorum's letter are excluded. */
const letters = [...'EFGHIJKLMNOPRSTUVWXYZ'];

/** A simulated environment in a scenario's initial state, at time 0. */
export interface ScenarioLab {
  readonly stage: ScriptTarget;
  readonly plan: LabInventory;
  /** The hardware setup, before any commands were run. */
  readonly setup: WorldSetup;
}

/** Formats a rejection as its reason code followed by its parameter values. */
export function formatRejection({ reason, params }: Extract<CommandResult, { ok: false }>): string {
  const values = Object.values(params).join(', ');
  return values === '' ? reason : `${reason} (${values})`;
}

/**
 * Thrown if the requested cluster cannot be built. The message identifies the rejected command or the
 * timeout.
 */
export class LabBuildError extends Error {
  /** The reason that the engine gave, if it rejected a command. */
  readonly because: Reason | undefined;

  constructor(message: string, because?: Reason) {
    super(message);
    this.because = because;
  }
}

/** Builds a lab by submitting commands, advancing time until each one is allowed and has finished. */
export class LabBuilder {
  readonly stage: ScriptTarget;
  readonly plan: LabInventory;

  constructor(stage: ScriptTarget, plan: LabInventory) {
    this.stage = stage;
    this.plan = plan;
  }

  get world(): World {
    return this.stage.world();
  }

  get #members(): readonly string[] {
    return this.plan.nodes.slice(0, this.plan.members);
  }

  /** Configures IP addresses, the service account and the disks (W-28 to W-33, L-31). */
  prepareWindows(): void {
    const { nodes, networks, disks } = this.plan;
    for (const [index, node] of nodes.entries())
      for (const network of networks) this.submitWhenAllowed(this.#connection(node, index + 1, network));
    if (this.plan.storage === 'iscsi')
      for (const [index, node] of nodes.entries()) this.#logOnToArray(node, index + 1);
    for (const { mailbox: _, ...account } of createDomainSetup(describeLab(this.plan), []).accounts)
      this.submitWhenAllowed({ type: 'createUser', ...account });
    const [first = ''] = nodes;
    for (let disk = 1; disk <= disks; disk += 1) {
      const letter = disk === 1 ? quorumLetter : (letters[disk - 2] ?? '');
      for (const command of formatDisk(first, disk, letter, letter)) this.submitWhenAllowed(command);
      this.waitForJobs(first);
    }
  }

  /** Creates the cluster, and waits for each node before it adds the next. */
  buildCluster(): void {
    const { quorum } = this.plan;
    const quorumDisk =
      quorum === 'disk' ? quorumLetter : quorum === 'mns' ? 'Majority Node Set' : 'Local Quorum';
    const [first, ...others] = formCluster(describeLab({ nodes: this.#members }), quorumDisk);
    if (first === undefined) return;
    this.submitWhenAllowed(first);
    this.waitForJobs(first.node);
    if (this.plan.storage === 'iscsi')
      this.submitWhenAllowed({ type: 'setNetworkProperties', network: ISCSI_NETWORK_NAME, role: 'disabled' });
    for (const command of others) {
      const { node } = command;
      this.submitWhenAllowed(command);
      this.waitForJobs(node);
      this.waitUntil(`node ${node} is Up`, () => this.stateOf(node) === 'Up');
    }
    this.awaitOnline('Cluster Group');
    this.#freeDisks();
    if (this.plan.witness)
      this.submitWhenAllowed({
        type: 'setResourceProperties',
        resource: 'Majority Node Set',
        parameters: { mnsFileShare: witnessShare },
      });
  }

  /**
   * Creates MSDTC in the Cluster Group, then runs Exchange Setup on one node at a time (E-34, E-37, E-39a).
   */
  installExchange(): void {
    const disk = this.plan.quorum === 'disk' ? `Disk ${quorumLetter}:` : 'Disk (MSDTC)';
    if (this.plan.quorum !== 'disk') this.addResource('Cluster Group', { name: disk, type: 'Physical Disk' });
    this.addResource('Cluster Group', {
      name: 'MSDTC',
      type: 'Distributed Transaction Coordinator',
      dependsOn: ['Cluster Name', disk],
    });
    this.submitWhenAllowed({ type: 'onlineGroup', group: 'Cluster Group' });
    this.awaitOnline('Cluster Group');
    for (const node of this.#members) {
      this.submitWhenAllowed(installExchange(node, this.plan.version));
      this.waitForJobs(node);
    }
  }

  /** Updates one node at a time, and then returns the Cluster Group to its owner (Y-9). */
  installExchangeServicePack(pack: 1 | 2): void {
    const owner = this.ownerOf('Cluster Group');
    for (const node of this.#members) {
      this.submitWhenAllowed({ type: 'installExchangeServicePack', node, pack });
      this.waitForJobs(node);
      this.waitUntil(`node ${node} restarts`, () => this.stateOf(node) === 'Down');
      this.waitUntil(`node ${node} is Up`, () => this.stateOf(node) === 'Up');
      this.awaitOnline('Cluster Group');
    }
    this.moveTo('Cluster Group', owner);
    this.awaitOnline('Cluster Group');
  }

  /** Creates a resource with its specified properties and leaves it offline. */
  addResource(group: string, resource: GivenResource): void {
    const { behaviour: _later, ...plain } = resource;
    for (const command of newResourceCommands(this.world, this.plan, group, plain))
      this.submitWhenAllowed(command);
  }

  moveTo(group: string, owner: string | undefined): void {
    if (owner === undefined) return;
    const hasArrived = () => sameName(this.ownerOf(group) ?? '', owner);
    if (hasArrived()) return;
    this.submitWhenAllowed({ type: 'moveGroup', group, to: owner });
    this.waitUntil(`group ${group} is on ${owner}`, hasArrived);
    if (group === 'Cluster Group') this.awaitOnline(group);
  }

  ownerOf(group: string): string | undefined {
    const row = findGroupByName(this.world, group);
    return row && getGroupOwnerName(this.world, row);
  }

  stateOf(node: string): string {
    const row = listClusterNodes(this.world).find(({ name }) => name === node);
    return row === undefined ? 'none' : nodeState(this.world, row.id);
  }

  awaitOnline(group: string): void {
    this.waitUntil(`group ${group} is Online`, () => {
      const row = findGroupByName(this.world, group);
      if (row === undefined) return false;
      return groupState(this.world, row) === 'Online' && listGroupResources(this.world, row).length > 0;
    });
  }

  awaitState(resource: string, state: string): void {
    this.waitUntil(`resource ${resource} is ${state}`, () => {
      const row = findResourceByName(this.world, resource);
      return row !== undefined && resourceState(this.world, row.id) === state;
    });
  }

  waitForJobs(node: string): void {
    const row = findNodeByName(this.world, node);
    if (row !== undefined)
      this.waitUntil(`all jobs on ${node} have finished`, () => runningJobs(this.world, row).length === 0);
  }

  waitUntil(condition: string, done: () => boolean): void {
    if (!simulateUntil(this.stage, this.world.now + HOUR_MS, done))
      throw new LabBuildError(`timed out waiting until ${condition}`);
  }

  submitIfPresent(command: Command | null): void {
    if (command !== null) this.submitWhenAllowed(command);
  }

  /**
   * Waits until the command is allowed, then submits it. Throws if it is still rejected after 30 simulated
   * minutes.
   */
  submitWhenAllowed(command: Command): void {
    simulateUntil(this.stage, this.world.now + HOUR_MS / 2, () => this.stage.query(command).ok);
    const result = this.stage.submit(command);
    if (!result.ok)
      throw new LabBuildError(`${command.type} was rejected: ${formatRejection(result)}`, result);
  }

  /**
   * Deletes the group that the wizard creates for each shared disk (E-28). Scenarios define their own groups.
   */
  #freeDisks(): void {
    for (const group of rows(this.world, 'group').filter(({ name }) => name.startsWith('Disk Group '))) {
      this.submitWhenAllowed({ type: 'offlineGroup', group: group.name });
      for (const { name } of listGroupResources(this.world, group))
        this.submitWhenAllowed({ type: 'deleteResource', resource: name });
      this.submitWhenAllowed({ type: 'deleteGroup', group: group.name });
    }
  }

  /** Configures a dedicated iSCSI connection and logs on to the target persistently (T-18). */
  #logOnToArray(node: string, host: number): void {
    const address = { address: `192.168.130.${host}`, mask: '255.255.255.0' };
    this.submitWhenAllowed(
      configurePrivateConnection({ node, adapter: 'iscsi1', name: ISCSI_NETWORK_NAME, ...address }),
    );
    this.submitWhenAllowed({ type: 'addTargetPortal', node, address: ISCSI_PORTAL_ADDRESS });
    this.submitWhenAllowed({ type: 'logOnTarget', node, target: STORAGE_ARRAY_NAME, persistent: true });
  }

  #connection(node: string, host: number, network: string): Command {
    const { plan } = this;
    const connection = { node, adapter: getAdapterPortForNetwork(plan, network), name: network };
    const cluster = describeLab(plan);
    return network === getPublicNetworkName(plan)
      ? configurePublicConnection(cluster, { ...connection, address: cluster.nodes[host - 1]?.address ?? '' })
      : configurePrivateConnection({
          ...connection,
          address: `192.168.${plan.networks.indexOf(network) + 10}.${host}`,
          mask: '255.255.255.0',
        });
  }
}

/**
 * Returns the commands that create and configure a resource. `before` is the number of earlier resources of
 * the same type in the same batch, which are not yet in `world`.
 */
export function newResourceCommands(
  world: World,
  plan: LabInventory,
  group: string,
  resource: GivenResource,
  before = 0,
): readonly Command[] {
  const { name, type = 'Generic Application', dependsOn = [], possibleOwners = [], ...rest } = resource;
  return [
    {
      type: 'createResource',
      resource: name,
      description: '',
      resourceType: type as ResourceTypeName,
      group,
      separateMonitor: resource.separateMonitor ?? false,
      possibleOwners,
      dependsOn,
      parameters: getDefaultParameters({ world, plan, resource: { ...resource, type }, before }),
    },
    ...configureResourceCommands(name, rest),
  ];
}
