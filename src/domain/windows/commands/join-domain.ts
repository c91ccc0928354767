import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import { clockSkewErrorParams, exceedsKerberosSkew } from '../clock.ts';
import type { Directory } from '../directory/world.ts';
import { canReachDomainController } from '../network.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';

/** The command to join `node` to a domain. `domain` is its DNS name or NetBIOS name. */
export interface JoinDomain {
  readonly type: 'joinDomain';
  readonly node: string;
  readonly domain: string;
}

const matchesDomainName = ({ domain, netbiosName }: Directory, name: string): boolean =>
  sameName(domain, name) || sameName(netbiosName, name);

/** Joins a computer to the domain, as required for cluster nodes (L-46). Takes effect after a restart. */
export const joinDomain: CommandSpec<JoinDomain> = {
  type: 'joinDomain',
  schema: () => z.strictObject({ node: z.string().check(z.minLength(1)), domain: z.string() }),
  prompt: 'netdom join <node> /domain:<domain>',
  query: (world, { node, domain }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () =>
        rejectIf(getNodeByName(world, node).domain !== null, 'domain.alreadyMember', {
          node,
          domain: getNodeByName(world, node).domain ?? '',
        }),
      () =>
        rejectIf(getNodeByName(world, node).domainAfterRestart !== undefined, 'domain.restartPending', {
          node,
        }),
      () => rejectIf(domain.trim() === '', 'name.empty'),
      () =>
        rejectIf(!canReachDomainController(world, getNodeByName(world, node).id), 'directory.unreachable', {
          domain,
        }),
      () =>
        rejectIf(
          exceedsKerberosSkew(getNodeByName(world, node)),
          'clock.skewed',
          clockSkewErrorParams(getNodeByName(world, node)),
        ), // F-31: Kerberos rejects a computer whose clock is too far off.
      () => rejectIf(!matchesDomainName(world.directory, domain.trim()), 'domain.unknown', { domain }),
    ]),
  execute(tx, { node: name }) {
    const node = getNodeByName(tx.world, name);
    const { domain } = tx.world.directory;
    tx.patch('node', node.id, { domainAfterRestart: domain });
    tx.emit('domain.joined', node.id, { node: node.name, domain });
  },
};
