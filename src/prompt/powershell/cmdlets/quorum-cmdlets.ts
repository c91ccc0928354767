import type { CommandOf } from '#domain';
import { openFolder } from '../../files/file-access.ts';
import { requireOneOf, requireValue } from '../binding.ts';
import type { CmdletCall, CmdletSpec } from '../cmdlet-spec.ts';
import { createError } from '../messages.ts';
import { clusterParameter, createOutput } from '../targets.ts';
import { listDiskNames } from './role-cmdlets.ts';

const common = { inputs: ['Cluster'], output: 'ClusterQuorumSettings' } as const;
const getOutput = createOutput(common.output);

function toWitness(call: CmdletCall): CommandOf<'setWitness'>['witness'] {
  const { args } = call;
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
  if (choice === 'DiskWitness') return { kind: 'disk', resource: location };
  if (location.startsWith('\\\\') && openFolder(call, location) === 'noFolder')
    throw createError('noPath', { path: location }, 2);
  return { kind: 'share', path: location };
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
    change: (call) => ({
      operations: [{ command: { type: 'setWitness', witness: toWitness(call) } }],
      getOutput,
    }),
  },
];
