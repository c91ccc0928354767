import type { World } from '#domain';

/** Appends the domain to a relative name, as in `CN=Computers,DC=corp,DC=example`. */
export const inDomain = ({ directory }: World, relativeName: string): string =>
  [relativeName, ...directory.domain.split('.').map((label) => `DC=${label}`)].join(',');
