import { sameName, type World } from '#domain';

export const SITE_NAME = 'Default-First-Site-Name';

/** Whether the name is the domain's DNS name or NetBIOS name. */
export function isDomainName({ directory }: World, name: string): boolean {
  return sameName(name, directory.domain) || sameName(name, directory.netbiosName);
}
