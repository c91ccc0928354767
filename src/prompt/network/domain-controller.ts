import { type ComputerNode, sameName, type World } from '#domain';
import { hasWorkingDns } from './names.ts';
import { serverSender } from './reachability.ts';

export const SITE_NAME = 'Default-First-Site-Name';

/** Whether the name is the domain's DNS name or NetBIOS name. */
export function isDomainName({ directory }: World, name: string): boolean {
  return sameName(name, directory.domain) || sameName(name, directory.netbiosName);
}

/** Whether the DC locator finds a domain controller, which it does through DNS service records (L-46). */
export function canLocateDomainController(world: World, node: ComputerNode): boolean {
  return hasWorkingDns(world, serverSender(node));
}
