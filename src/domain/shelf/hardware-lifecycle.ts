import { clusterServiceMachineSpec } from '../cluster/membership/cluster-service-actions.ts';
import { spawnStatechart } from '../core/chart-runner.ts';
import {
  clusterServiceChartId,
  computerChartId,
  deviceChartId,
  portChartId,
  upsChartId,
} from '../core/charts.ts';
import { assertDefined } from '../core/checks.ts';
import { getGenerationRules } from '../core/generation.ts';
import { type DeviceId, nicId, type PortId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { failoverServiceMachineSpec } from '../failover/service-actions.ts';
import { takeLooseCable } from '../hardware/cabling.ts';
import { addPort } from '../hardware/device-setup.ts';
import type { PartPort } from '../hardware/world.ts';
import { isAddressInUse } from '../windows/address-conflicts.ts';
import { addNic } from '../windows/clean-install.ts';
import { finishControllerRestart, isControllerRestarting } from '../windows/directory/controllers.ts';
import { dissolveNicTeam, removeNic } from '../windows/nic-team-changes.ts';
import { findTeamByPort } from '../windows/nic-teams.ts';
import { initialHardwareStatecharts } from '../windows/settle-hardware.ts';

const serviceMachines = {
  clusterService: clusterServiceMachineSpec,
  failoverService: failoverServiceMachineSpec,
};

const HOSTS_PER_SUBNET = 254;

/**
 * Adds a card's port to an existing device. An Ethernet port on a computer also gets a Windows network
 * connection.
 */
export function addCardPort(tx: Tx, device: DeviceId, port: PartPort): PortId {
  const id = addPort(tx, device, port);
  tx.patch('device', device, { ports: [...tx.get('device', device).ports, id] });
  const computer = rows(tx.world, 'node').find((node) => node.device === device);
  if (computer === undefined || port.portKind !== 'rj45') return id;
  addNic(tx, computer.name, id);
  if (computer.bindingOrder !== undefined)
    tx.patch('node', computer.id, { bindingOrder: [...computer.bindingOrder, nicId(id)] });
  return id;
}

/** Starts the statecharts of all hardware and nodes that do not have one yet. */
export function startMissingStatecharts(tx: Tx): void {
  for (const { id, spec, input } of initialHardwareStatecharts(tx.world))
    if (tx.world.charts[id] === undefined) spawnStatechart(tx, id, spec, input);
  for (const { id } of rows(tx.world, 'node'))
    if (tx.world.charts[clusterServiceChartId(id)] === undefined)
      spawnStatechart(
        tx,
        clusterServiceChartId(id),
        serviceMachines[getGenerationRules(tx.world).serviceMachine],
      );
}

/** Registers a further domain controller, with the first unused address that follows the first controller's. */
export function addDomainController(tx: Tx, device: DeviceId): void {
  const { controllerAddress, otherControllers = [] } = tx.world.directory;
  const octets = controllerAddress.split('.');
  const address = Array.from({ length: HOSTS_PER_SUBNET }, (_, index) =>
    [...octets.slice(0, 3), ((Number(octets[3]) + index) % HOSTS_PER_SUBNET) + 1].join('.'),
  ).find((one) => !isAddressInUse(tx.world, one));
  tx.patchDirectory({ otherControllers: [...otherControllers, { device, address: assertDefined(address) }] });
}

function removeDomainController(tx: Tx, id: DeviceId): void {
  const { otherControllers = [], ...directory } = tx.world.directory;
  const remaining = otherControllers.filter(({ device }) => device !== id);
  if (remaining.length === otherControllers.length) return;
  if (isControllerRestarting(tx.world, id)) finishControllerRestart(tx, id);
  tx.setDirectory(remaining.length === 0 ? directory : { ...directory, otherControllers: remaining });
}

/** Deletes a port and its Windows network connection. */
export function deletePort(tx: Tx, port: PortId): void {
  const team = findTeamByPort(tx.world, port);
  if (team !== undefined) dissolveNicTeam(tx, team.id);
  if (tx.find('nic', nicId(port)) !== undefined) removeNic(tx, nicId(port));
  takeLooseCable(tx, port);
  tx.setChart(portChartId(port), null);
  tx.remove('port', port);
}

/**
 * Deletes a device with its ports, disks, computer and related state. The device must already be uncabled.
 */
export function deleteDevice(tx: Tx, id: DeviceId): void {
  for (const port of tx.get('device', id).ports) deletePort(tx, port);
  for (const disk of rows(tx.world, 'disk').filter(({ array }) => array === id)) tx.remove('disk', disk.id);
  for (const { mirror, ...disk } of rows(tx.world, 'disk'))
    if (mirror?.array === id) tx.put('disk', disk.id, disk);
  for (const { id: node, iscsi } of rows(tx.world, 'node')) {
    const targets = iscsi?.targets.filter(({ array }) => array !== id) ?? [];
    if (iscsi !== undefined && targets.length < iscsi.targets.length)
      tx.patch('node', node, { iscsi: { ...iscsi, targets } });
  }
  const computer = rows(tx.world, 'node').find(({ device }) => device === id);
  if (computer !== undefined) {
    for (const job of rows(tx.world, 'job').filter(({ node }) => node === computer.id))
      tx.remove('job', job.id);
    tx.setChart(computerChartId(computer.id), null);
    tx.setChart(clusterServiceChartId(computer.id), null);
    tx.remove('node', computer.id);
    const { frontEnds } = tx.world;
    if (frontEnds !== undefined) tx.setFrontEnds(frontEnds.filter((name) => name !== computer.name));
  }
  removeDomainController(tx, id);
  tx.cancel('breakers', id);
  if (tx.get('device', id).battery !== undefined) tx.setChart(upsChartId(id), null);
  tx.setChart(deviceChartId(id), null);
  tx.remove('device', id);
}
