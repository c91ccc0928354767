// The commands that only current clusters have.
import type { CommandOf } from '#domain';
import { CUMULATIVE_UPDATE_ID, findWitnessResource } from '#domain/selectors';
import { findNameConflict, hasCluster, isNodeUp } from './cluster-guides.ts';
import { assign, inPlace, listNames, onNode, optional, quoteName } from './guide.ts';
import { rollingUpdateStep } from './rolling-update.ts';

const getMembershipProperties = (command: CommandOf<'setMembershipSettings'>) => ({
  SameSubnetThreshold: command.sameSubnetThreshold,
  QuarantineThreshold: command.quarantineThreshold,
  QuarantineDuration: command.quarantineDurationSeconds,
});

function formatWitness({ witness }: CommandOf<'setWitness'>): string {
  if (witness.kind === 'none') return '-NoWitness';
  if (witness.kind === 'disk') return `-DiskWitness ${quoteName(witness.resource)}`;
  if (witness.kind === 'share') return `-FileShareWitness ${witness.path}`;
  return `-CloudWitness -AccountName ${witness.account} -AccessKey ${witness.accessKey}`;
}

const failbackNames = { immediate: 'Immediate', policy: 'Policy' };

export const failoverGuides = inPlace('powershell', {
  validateCluster: {
    needsIdleCluster: true,
    powerShell: ({ nodes, include, ignore }) =>
      `Test-Cluster -Node ${listNames(nodes)}${optional('Include', listNames(include))}${optional('Ignore', listNames(ignore))}`,
  },
  createFailoverCluster: {
    isDone: hasCluster,
    findConflict: findNameConflict,
    powerShell: ({ cluster, nodes, address, noStorage }) =>
      `New-Cluster -Name ${cluster} -Node ${listNames(nodes)} -StaticAddress ${address}${optional('NoStorage', noStorage)}`,
  },
  addFileServerRole: {
    powerShell: ({ group, disks, address }) =>
      `Add-ClusterFileServerRole -Name ${group} -Storage ${listNames(disks)} -StaticAddress ${address}`,
  },
  stopCluster: {},
  startClusterNode: {
    ...onNode,
    isDone: isNodeUp,
    task: ({ mode, clearQuarantine }) =>
      mode === 'forceQuorum' ? 'forceQuorum' : clearQuarantine ? 'clearQuarantine' : 'startNode',
    powerShell: ({ node, mode, clearQuarantine }) =>
      `Start-ClusterNode ${node}${optional('ForceQuorum', mode === 'forceQuorum')}${optional('PreventQuorum', mode === 'preventQuorum')}${optional('ClearQuarantine', clearQuarantine)}`,
  },
  stopClusterNode: {
    ...onNode,
    task: () => 'stopClusterService',
    powerShell: ({ node }) => `Stop-ClusterNode ${node}`,
  },
  drainNode: {
    ...rollingUpdateStep,
    powerShell: ({ node, to, force }) =>
      `Suspend-ClusterNode ${node} -Drain -Wait${optional('TargetNode', to)}${optional('ForceDrain', force)}`,
  },
  installUpdate: {
    ...rollingUpdateStep,
    powerShell: () => `wusa C:\\Updates\\${CUMULATIVE_UPDATE_ID}.msu /quiet /norestart`,
  },
  resumeClusterNode: {
    ...rollingUpdateStep,
    powerShell: ({ node, failback }) =>
      `Resume-ClusterNode ${node}${optional('Failback', failback && failbackNames[failback])}`,
    runsOnMember: true,
  },
  setWitness: {
    isDone: (world, { witness }) => (witness.kind === 'none') === (findWitnessResource(world) === undefined),
    powerShell: (command) => `Set-ClusterQuorum ${formatWitness(command)}`,
  },
  setNodeWeight: {
    ...onNode,
    assumes: { weight: 1 },
    powerShell: ({ node, weight }) => `(Get-ClusterNode ${node}).NodeWeight = ${weight}`,
    runsOnMember: true,
  },
  setMembershipSettings: {
    task: ({ sameSubnetThreshold }) =>
      sameSubnetThreshold === undefined ? 'quarantineSettings' : 'heartbeatThreshold',
    properties: getMembershipProperties,
    powerShell: (command) => assign('Get-Cluster', getMembershipProperties(command)).join('; '),
  },
});
