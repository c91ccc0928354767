import type { CmdletCall, CmdletSpec, PipelineData } from '../cmdlet-spec.ts';
import { describeCmdlet, describeShell, listSynopses } from '../help.ts';
import { createError } from '../messages.ts';
import { selectByName } from '../targets.ts';
import { isLike } from '../values/patterns.ts';
import { createObject } from '../values/values.ts';
import { clusterCmdlets } from './cluster-cmdlets.ts';
import { computerCmdlets } from './computer-cmdlets.ts';
import { dependencyCmdlets } from './dependency-cmdlets.ts';
import { directoryCmdlets } from './directory-cmdlets.ts';
import { fileCmdlets } from './file-cmdlets.ts';
import { filterCmdlets } from './filter-cmdlets.ts';
import { formatCmdlets } from './format-cmdlets.ts';
import { genericRoleCmdlets } from './generic-role-cmdlets.ts';
import { hostCmdlets } from './host-cmdlets.ts';
import { logCmdlets } from './log-cmdlets.ts';
import { networkCmdlets } from './network-cmdlets.ts';
import { nodeCmdlets } from './node-cmdlets.ts';
import { ownershipCmdlets } from './ownership-cmdlets.ts';
import { parameterCmdlets } from './parameter-cmdlets.ts';
import { quorumCmdlets } from './quorum-cmdlets.ts';
import { resourceCmdlets } from './resource-cmdlets.ts';
import { roleCmdlets } from './role-cmdlets.ts';
import { serviceCmdlets } from './service-cmdlets.ts';
import { storageCmdlets } from './storage-cmdlets.ts';
import { summaryCmdlets } from './summary-cmdlets.ts';

function getHelp({ args, reader, world }: CmdletCall): PipelineData {
  const [name] = args.Name ?? [];
  if (name === undefined) return { text: describeShell(cmdlets, reader) };
  const cmdlet = findCmdlet(name);
  if (cmdlet !== undefined) return { text: describeCmdlet(cmdlet, { world, reader }, 'Examples' in args) };
  const matches = cmdlets.filter((each) => isLike(each.name, `*${name}*`));
  if (matches.length === 0) throw createError('noHelp', { name });
  return { text: listSynopses(matches, reader) };
}

export const cmdlets: readonly CmdletSpec[] = [
  ...clusterCmdlets,
  ...nodeCmdlets,
  ...quorumCmdlets,
  ...roleCmdlets,
  ...genericRoleCmdlets,
  ...resourceCmdlets,
  ...dependencyCmdlets,
  ...parameterCmdlets,
  ...ownershipCmdlets,
  ...storageCmdlets,
  ...networkCmdlets,
  ...logCmdlets,
  ...serviceCmdlets,
  ...computerCmdlets,
  ...directoryCmdlets,
  ...fileCmdlets,
  ...filterCmdlets,
  ...summaryCmdlets,
  ...formatCmdlets,
  ...hostCmdlets,
  {
    name: 'Get-Command',
    aliases: ['gcm'],
    parameters: [{ name: 'Name', type: 'list', isPositional: true }],
    omittedParameters: ['Module', 'Noun', 'Verb', 'Syntax', 'CommandType'],
    worksWithoutCluster: true,
    examples: ['Get-Command *ClusterNode'],
    read({ args }) {
      const all = cmdlets.map(({ name }) =>
        createObject('CmdletInfo', { CommandType: 'Cmdlet', Name: name }, { text: name }),
      );
      return { objects: selectByName(all, args.Name, 'Get-Command') };
    },
  },
  {
    name: 'Get-Help',
    aliases: ['help', 'man'],
    parameters: [
      { name: 'Name', type: 'string', isPositional: true, suggest: () => cmdlets.map(({ name }) => name) },
      { name: 'Examples', type: 'switch' },
      { name: 'Full', type: 'switch', aliases: ['Detailed'] },
    ],
    omittedParameters: ['Online', 'Parameter', 'ShowWindow'],
    worksWithoutCluster: true,
    examples: ['Get-Help *Node', 'Get-Help Set-ClusterQuorum -Examples'],
    read: getHelp,
  },
];

const cmdletsByName = new Map(
  cmdlets.flatMap((cmdlet) =>
    [cmdlet.name, ...(cmdlet.aliases ?? [])].map((name) => [name.toLowerCase(), cmdlet]),
  ),
);

/** A name can begin with its module, as in `FailoverClusters\Get-Cluster`. */
export const findCmdlet = (typed: string): CmdletSpec | undefined =>
  cmdletsByName.get(typed.toLowerCase().replace(/^failoverclusters\\/, ''));
