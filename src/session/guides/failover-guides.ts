// The commands that only current clusters have.
import type { CommandOf } from '#domain';
import { findWitnessResource } from '#domain/selectors';
import { findNameConflict, hasCluster, isNodeUp } from './cluster-guides.ts';
import { inPlace, onNode } from './guide.ts';
import { rollingUpdateStep } from './rolling-update.ts';

export const getMembershipProperties = (command: CommandOf<'setMembershipSettings'>) => ({
  SameSubnetThreshold: command.sameSubnetThreshold,
  QuarantineThreshold: command.quarantineThreshold,
  QuarantineDuration: command.quarantineDurationSeconds,
});

export const failoverGuides = inPlace('powershell', {
  validateCluster: {
    needsIdleCluster: true,
  },
  createFailoverCluster: {
    isDone: hasCluster,
    findConflict: findNameConflict,
  },
  addFileServerRole: {},
  stopCluster: {},
  startClusterNode: {
    ...onNode,
    isDone: isNodeUp,
    task: ({ mode, clearQuarantine }) =>
      mode === 'forceQuorum' ? 'forceQuorum' : clearQuarantine ? 'clearQuarantine' : 'startNode',
  },
  stopClusterNode: {
    ...onNode,
    task: () => 'stopClusterService',
  },
  drainNode: rollingUpdateStep,
  installUpdate: rollingUpdateStep,
  resumeClusterNode: rollingUpdateStep,
  setWitness: {
    isDone: (world, { witness }) => (witness.kind === 'none') === (findWitnessResource(world) === undefined),
  },
  setNodeWeight: {
    ...onNode,
    assumes: { weight: 1 },
  },
  setMembershipSettings: {
    task: ({ sameSubnetThreshold }) =>
      sameSubnetThreshold === undefined ? 'quarantineSettings' : 'heartbeatThreshold',
    properties: getMembershipProperties,
  },
});
