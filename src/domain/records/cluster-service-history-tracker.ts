import { isRunningAsClusterMember } from '../cluster/states.ts';
import type { DomainEvent } from '../core/domain-event.ts';
import type { World } from '../core/world.ts';
import type { ComputerNode } from '../windows/world.ts';

/** The state in which the Cluster service is running but unresponsive. */
const HUNG = 'hung';
const stoppedStates: readonly string[] = ['stopped', 'waitingForRestart'];
const memberStates: readonly string[] = ['up', 'paused', 'stopping'];

/**
 * Follows the event history to track a node's Cluster service: whether it can write to its log, whether the
 * node is a member, and how often it has started. Call {@link before} and {@link after} for each event, so
 * that both startup and clean shutdown events are logged. A power loss ends logging immediately.
 */
export class ClusterServiceHistoryTracker {
  readonly node: string;
  /** Whether the service can currently write to its log. */
  writes: boolean;
  /** Whether the node has finished joining or forming a cluster. */
  isMember: boolean;
  /** The number of times that the service has started. */
  starts: number;
  /** Nodes that were removed during a regroup and have not rejoined. */
  readonly removed = new Set<string>();
  private readonly device: string;

  constructor(world: World, node: ComputerNode) {
    this.node = node.name;
    this.device = world.entities.device[node.device]?.name ?? '';
    this.isMember = wasRunningInitially(world, node);
    this.writes = this.isMember;
    this.starts = this.isMember ? 1 : 0;
  }

  /** Applies the state changes that take effect before the event is logged. */
  before(event: DomainEvent): void {
    if (this.isCrash(event)) this.end();
    else if (event.type === 'cluster.created' && event.data.node === this.node) this.begin(true);
    else if (event.type === 'node.stateChanged' && event.data.node === this.node) {
      const { to } = event.data;
      if (to === HUNG) this.writes = false;
      else if (!stoppedStates.includes(to)) this.begin(memberStates.includes(to));
    } else if (event.type === 'node.removed' && event.data.on === this.node)
      this.removed.add(event.data.node);
    else if (event.type === 'node.joined') this.removed.delete(event.data.node);
  }

  /** Applies the state changes that take effect after the event is logged. */
  after(event: DomainEvent): void {
    if (event.type === 'service.stopped' && event.data.node === this.node) this.end();
    else if (event.type === 'node.stateChanged' && event.data.node === this.node)
      if (stoppedStates.includes(event.data.to)) this.end();
  }

  private begin(isMember: boolean): void {
    const isRunning = this.writes || this.isMember;
    if (!isRunning) this.starts += 1;
    this.writes = true;
    this.isMember = isMember;
  }

  private end(): void {
    this.writes = false;
    this.isMember = false;
    this.removed.clear();
  }

  /** Whether the event terminates the service before it can log anything. */
  private isCrash({ type, data }: DomainEvent): boolean {
    if (type === 'device.poweredOff') return data.device === this.device;
    if (type === 'service.stopped') return data.node === this.node && !data.orderly;
    return (type === 'computer.died' || type === 'computer.hung') && data.node === this.node;
  }
}

/**
 * Whether the service was running before the first event. This is inferred from its first state change, or
 * from its current state if it never changed.
 */
function wasRunningInitially(world: World, node: ComputerNode): boolean {
  for (const event of world.events) {
    if (event.type === 'cluster.created' && event.data.node === node.name) return false;
    if (event.type === 'node.stateChanged' && event.data.node === node.name)
      return !stoppedStates.includes(event.data.from);
  }
  return isRunningAsClusterMember(world, node.id);
}
