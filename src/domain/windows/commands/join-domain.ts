import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import { isSkewed, skewParams } from '../clock.ts';
import { reachesDirectory } from '../network.ts';
import type { Directory } from '../world.ts';
import { runningNode, theNode } from './computer-checks.ts';

/** `domain` is the domain's DNS name or NetBIOS name. */
export interface JoinDomain {
  readonly type: 'joinDomain';
  readonly node: string;
  readonly domain: string;
}

const means = ({ domain, netbiosName }: Directory, name: string): boolean =>
  sameName(domain, name) || sameName(netbiosName, name);

/** Joins a computer to the domain, as required for cluster nodes (L-46). Takes effect after a restart. */
export const joinDomain: CommandSpec<JoinDomain> = {
  type: 'joinDomain',
  schema: () => z.strictObject({ node: z.string().check(z.minLength(1)), domain: z.string() }),
  place: 'Control Panel ▸ System ▸ Computer Name ▸ Change',
  prompt: 'netdom join <node> /domain:<domain>',
  query: (world, { node, domain }) =>
    judge([
      () => runningNode(world, node),
      () =>
        refuseIf(theNode(world, node).domain !== null, 'domain.alreadyMember', {
          node,
          domain: theNode(world, node).domain ?? '',
        }),
      () =>
        refuseIf(theNode(world, node).domainAfterRestart !== undefined, 'domain.restartPending', { node }),
      () => refuseIf(domain.trim() === '', 'name.empty'),
      () => refuseIf(!reachesDirectory(world, theNode(world, node).id), 'directory.unreachable', { domain }),
      () => refuseIf(isSkewed(theNode(world, node)), 'clock.skewed', skewParams(theNode(world, node))), // F-31
      () => refuseIf(!means(world.directory, domain.trim()), 'domain.unknown', { domain }),
    ]),
  execute(tx, { node: name }) {
    const node = theNode(tx.world, name);
    const { domain } = tx.world.directory;
    tx.patch('node', node.id, { domainAfterRestart: domain });
    tx.emit('domain.joined', node.id, { node: node.name, domain });
  },
};
