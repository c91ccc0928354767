import type { World } from '#domain';
import { listComputerObjects, listDomainAccounts, rows, sameName } from '#domain/selectors';
import { listControllerNames } from '../network/domain-controller.ts';
import { listDomainGroups } from './groups.ts';

export const objectTypes = ['computer', 'group', 'user'] as const;

export type LdapObjectType = (typeof objectTypes)[number];

export interface LdapObject {
  readonly type: LdapObjectType;
  readonly name: string;
  readonly dn: string;
  readonly disabled: boolean;
}

/** Appends the domain to a relative name, as in `CN=Computers,DC=corp,DC=example`. */
export const inDomain = ({ directory }: World, relativeName: string): string =>
  [relativeName, ...directory.domain.split('.').map((label) => `DC=${label}`)].join(',');

/** Returns the name that an object has in the default container for its type. */
export const toDistinguishedName = (world: World, type: LdapObjectType, name: string): string =>
  inDomain(world, `CN=${name},CN=${type === 'computer' ? 'Computers' : 'Users'}`);

/** Removes the optional spaces around the separators. */
export const normalizeDn = (typed: string): string => typed.trim().replaceAll(/\s*([,=])\s*/g, '$1');

/** Lists the objects that have not been deleted. A user's common name is the logon name [SIM]. */
export function listLdapObjects(world: World): readonly LdapObject[] {
  const create = (type: LdapObjectType, name: string, disabled = false): LdapObject => ({
    type,
    name,
    dn: toDistinguishedName(world, type, name),
    disabled,
  });
  return [
    ...listControllerNames(world).map((name) => ({
      ...create('computer', name),
      dn: inDomain(world, `CN=${name},OU=Domain Controllers`),
    })),
    ...rows(world, 'node').flatMap(({ name, domain }) => (domain === null ? [] : [create('computer', name)])),
    ...listComputerObjects(world)
      .filter(({ deleted }) => deleted !== true)
      .map(({ name, disabled }) => create('computer', name, disabled)),
    ...listDomainAccounts(world).map(({ name, disabled }) => create('user', name, disabled)),
    ...listDomainGroups(world).map((name) => create('group', name)),
  ];
}

export const findDirectoryObject = (world: World, typed: string): LdapObject | undefined =>
  listLdapObjects(world).find(({ dn }) => sameName(dn, normalizeDn(typed)));
