import { chartStatePath, portChartId } from '../core/charts.ts';
import { nicId, type PortId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import { portLinkState } from '../hardware/devices.ts';
import { addNic } from './clean-install.ts';
import { activeNicPort, findTeamByPort, portsOfNic } from './nic-teams.ts';
import type { Nic } from './world.ts';

/** Merges connections into a NIC team. The first keeps its settings, and the others are removed (W-36). */
export function createNicTeam(tx: Tx, name: string, nics: readonly [Nic, ...Nic[]]): void {
  const [first, ...others] = nics;
  for (const { id } of others) removeNic(tx, id);
  tx.patch('nic', first.id, { name, team: nics.map(({ port }) => port) });
}

/** Removes a network connection and its entry in the binding order. */
export function removeNic(tx: Tx, id: Nic['id']): void {
  const { node } = tx.get('nic', id);
  const { bindingOrder } = tx.get('node', node);
  if (bindingOrder !== undefined)
    tx.patch('node', node, { bindingOrder: bindingOrder.filter((other) => other !== id) });
  tx.remove('nic', id);
}

/** Dissolves a NIC team. The first adapter keeps the settings, and the others get default connections. */
export function dissolveNicTeam(tx: Tx, id: Nic['id']): void {
  const { team = [], ...rest } = tx.get('nic', id);
  tx.put('nic', id, rest);
  const computer = tx.get('node', rest.node);
  for (const port of team.filter((each) => each !== rest.port)) {
    addNic(tx, computer.name, port);
    const { bindingOrder } = tx.get('node', computer.id);
    if (bindingOrder !== undefined)
      tx.patch('node', computer.id, { bindingOrder: [...bindingOrder, nicId(port)] });
  }
}

/**
 * Emits the event for a port's link change. A team member emits a team event instead, unless it is the last
 * adapter to lose its link or the first to regain one.
 */
export function emitLinkEvent(tx: Tx, port: PortId, isUp: boolean): void {
  const nic = findTeamByPort(tx.world, port);
  if (nic === undefined) {
    tx.emit(isUp ? 'link.up' : 'link.down', port, { port }, isUp ? 'info' : 'warning');
    return;
  }
  const others = portsOfNic(nic).filter((each) => each !== port);
  const teamStaysUp = isUp
    ? others.some((each) => chartStatePath(tx.world, portChartId(each)) === 'up')
    : portLinkState(tx.world, activeNicPort(tx.world, nic)) === 'up';
  const node = tx.get('node', nic.node).name;
  const data = { node, connection: nic.name, port };
  if (teamStaysUp) tx.emit(isUp ? 'team.linkUp' : 'team.linkDown', nic.id, data, isUp ? 'info' : 'warning');
  else if (isUp) tx.emit('link.up', nic.port, { port: nic.port });
  else if (others.every((each) => chartStatePath(tx.world, portChartId(each)) !== 'up'))
    tx.emit('link.down', nic.port, { port: nic.port }, 'warning');
}
