// The commands that are issued outside the consoles.
import type { CommandOf, World } from '#domain';
import {
  computerState,
  deviceOperatingStatus,
  eventsSinceRunStart,
  findCableAtPort,
  findComputerByDevice,
  findDeviceByName,
  findNodeByName,
  findPart,
  getBayOfPart,
  getPartState,
  getUpdateStatus,
  isDriveTooSmall,
  rows,
  supportsClustering,
} from '#domain/selectors';
import { cableGuide } from './cable-guide.ts';
import { inPlace, onNode } from './guide.ts';
import { rollingUpdateStep } from './rolling-update.ts';

const findServer = (world: World, device: string) =>
  findComputerByDevice(world, findDeviceByName(world, device)?.id ?? 'dev:');

function selectPowerTask({ device }: CommandOf<'pressPowerButton'>, world: World) {
  const server = findServer(world, device);
  if (server === undefined) return findDeviceByName(world, device)?.switchedOn ? 'stopDevice' : 'startDevice';
  if (computerState(world, server.id) !== 'off') return 'stopDevice';
  if (world.cluster !== null) return server.clusterMember ? 'startStandby' : 'startServer';
  const isFirst = rows(world, 'node').every(({ id }) => computerState(world, id) === 'off');
  return isFirst ? 'startFirstServer' : 'startSecondServer';
}

const rackGuides = inPlace('rack', {
  connectCable: cableGuide,
  disconnectCable: { isDone: (world, { port }) => findCableAtPort(world, port) === undefined },
  pressPowerButton: {
    isDone(world, { device }) {
      const id = findDeviceByName(world, device)?.id;
      const status = id === undefined ? 'off' : deviceOperatingStatus(world, id);
      return findServer(world, device) ? status !== 'off' && status !== 'noPower' : status === 'on';
    },
    task: selectPowerTask,
  },
  holdPowerButton: {
    // The trainee may have reset a server that stopped responding before the solution does.
    isDone(world, { device }) {
      const node = findServer(world, device);
      const hasHung = eventsSinceRunStart(world.events).some(
        ({ type, data }) => type === 'computer.hung' && data.node === node?.name,
      );
      return node !== undefined && hasHung ? computerState(world, node.id) !== 'hung' : undefined;
    },
    task({ device }, world) {
      const node = findServer(world, device);
      return node !== undefined && computerState(world, node.id) === 'hung' ? 'holdPowerButton' : 'cutPower';
    },
  },
  shutDownComputer: {
    ...onNode,
    alsoBy: 'pressPowerButton',
    isDone(world, { node }) {
      const row = findNodeByName(world, node);
      return row !== undefined && ['shuttingDown', 'off'].includes(computerState(world, row.id));
    },
    needsIdleCluster: true,
    task: (_, { cluster }) => (cluster === null ? 'shutDownSecondServer' : 'shutDownNode'),
  },
  replaceSystemDisk: onNode,
  removePart: {
    task({ part }, world) {
      const slot = findPart(world, part);
      const isTooSmall = slot?.kind === 'drive' && isDriveTooSmall(getBayOfPart(world, slot));
      return isTooSmall ? 'removeSmallDrive' : 'removePart';
    },
  },
  resetBreaker: { isDone: (world, { device }) => findDeviceByName(world, device)?.tripped !== true },
});

export const roomGuides = {
  ...rackGuides,
  ...inPlace('sparesCart', {
    installPart: {
      isDone(world, { part }) {
        const slot = findPart(world, part);
        return slot !== undefined && getPartState(world, slot) !== 'Absent';
      },
      effect: 'background',
      task({ part, removed }, world) {
        if (removed !== undefined) return 'reinstallPart';
        return findPart(world, part)?.kind === 'drive' ? 'installDrive' : 'installPart';
      },
    },
    orderPart: { identity: ['kind'], effect: 'background' },
  }),
  ...inPlace('partsShelf', {
    placeDevice: { task: ({ model }) => (model.startsWith('server') ? 'placeServer' : 'placeArray') },
    fitCard: {
      identity: ['device', 'card'],
      task: ({ card }) => (card === 'network' ? 'fitNetworkCard' : card === 'scsi' ? 'fitScsiCard' : null),
    },
  }),
  ...inPlace('deviceSettings', {
    removeDevice: {},
    removeCard: {},
    setScsiId: {},
    setTermination: { assumes: { terminated: false } },
    setZones: {},
    setLunMask: { task: ({ nodes }) => (nodes === null ? 'presentLun' : null) },
    setPortalAddress: {},
    mirrorArray: {},
    growArrayDisk: {},
    replaceArrayDisk: {},
    enableArrayDisk: {},
  }),
  ...inPlace('screen', {
    restartComputer: {
      ...rollingUpdateStep,
      task: ({ node }, world) =>
        getUpdateStatus(world, node) === 'pendingRestart' ? 'completeUpdate' : 'restartComputer',
    },
    installWindows: {
      ...onNode,
      findConflict(world, { node: subject, edition: wanted }) {
        const { edition: actual = 'none' } = findNodeByName(world, subject) ?? {};
        const isUnfit = actual !== 'none' && supportsClustering(wanted) && !supportsClustering(actual);
        return isUnfit && { conflict: 'wrongEdition', subject, actual, wanted };
      },
    },
    reinstallWindows: {},
    restoreNode: onNode,
    logOn: {},
    logOff: {},
  }),
  ...inPlace('callMenu', {
    callTechnician: { identity: ['fault'], effect: 'background' },
    askColleague: {},
    callConsultant: {},
  }),
  ...inPlace('faultList', { injectFault: {}, healFault: {} }),
  ...inPlace('objectiveBar', {
    closeIncident: { task: (_, { goal }) => (goal.incident === undefined ? 'endRun' : 'closeIncident') },
  }),
  ...inPlace('pager', { postStatusUpdate: {}, answerProposal: {} }),
  ...inPlace('workbench', {
    returnPart: {},
    copyCabling: {},
    setDesignSheet: {},
    loadDesign: {},
    testDesign: {},
    markBestAttempt: {},
    submitDesign: {},
  }),
  ...inPlace('yearPlan', {
    startQuarter: {},
    relaxYear: {},
    buyItem: {},
    returnItem: {},
    diagnoseIncident: {},
    endYear: {},
    delegateChange: {},
    rollBackChange: {},
  }),
  ...inPlace(null, {
    scriptResource: {},
    tagPart: {},
    startRealTime: {},
    startOnYourOwn: {},
    useAid: {},
    markYear: {},
  }),
};
