import type { CommandOf } from '#domain';
import { requireOneOf, requireValue } from '../binding.ts';
import type { Arguments, CmdletSpec } from '../cmdlet-spec.ts';
import { clusterParameter, createOutput } from '../targets.ts';
import { listDiskNames } from './role-cmdlets.ts';

const common = { inputs: ['Cluster'], output: 'ClusterQuorumSettings' } as const;
const getOutput = createOutput(common.output);

function toWitness(args: Arguments): CommandOf<'setWitness'>['witness'] {
  const choice = requireOneOf(args, ['NoWitness', 'DiskWitness', 'FileShareWitness', 'CloudWitness']);
  if (choice === 'CloudWitness')
    return {
      kind: 'cloud',
      account: requireValue(args, 'AccountName'),
      accessKey: requireValue(args, 'AccessKey'),
    };
  requireOneOf(args, [choice, 'AccountName', 'AccessKey']);
  if (choice === 'NoWitness') return { kind: 'none' };
  const location = requireValue(args, choice);
  return choice === 'DiskWitness' ? { kind: 'disk', resource: location } : { kind: 'share', path: location };
}

export const quorumCmdlets: readonly CmdletSpec[] = [
  {
    ...common,
    name: 'Get-ClusterQuorum',
    parameters: [{ ...clusterParameter, isPositional: true }],
    examples: ['Get-ClusterQuorum'],
    read: ({ world }) => getOutput(world),
  },
  {
    ...common,
    name: 'Set-ClusterQuorum',
    parameters: [
      { name: 'NoWitness', type: 'switch', aliases: ['NodeMajority'] },
      { name: 'DiskWitness', type: 'string', aliases: ['NodeAndDiskMajority'], suggest: listDiskNames },
      { name: 'FileShareWitness', type: 'string', aliases: ['NodeAndFileShareMajority'] },
      { name: 'CloudWitness', type: 'switch' },
      { name: 'AccountName', type: 'string' },
      { name: 'AccessKey', type: 'string' },
      clusterParameter,
    ],
    omittedParameters: ['DiskOnly', 'Endpoint', 'Credential', 'UseManagedIdentity'],
    examples: [
      'Set-ClusterQuorum -FileShareWitness \\\\DC1\\witness',
      'Set-ClusterQuorum -DiskWitness "Cluster Disk 1"',
      'Set-ClusterQuorum -CloudWitness -AccountName corpwitness -AccessKey Key-One',
    ],
    change: ({ args }) => ({
      operations: [{ command: { type: 'setWitness', witness: toWitness(args) } }],
      getOutput,
    }),
  },
];
