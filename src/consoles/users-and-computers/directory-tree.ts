import type { World } from '#domain';
import {
  getControllerName,
  listComputerObjects,
  listDomainAccounts,
  listDomainControllers,
  rows,
} from '#domain/selectors';

/** The default containers in a domain. */
export const directoryContainerIds = ['builtin', 'computers', 'domainControllers', 'users'] as const;

export type DirectoryContainerId = (typeof directoryContainerIds)[number];

export type DirectoryLocation = 'root' | 'domain' | DirectoryContainerId;

/** A value in the Type column. */
export type ObjectType = 'user' | 'computer' | 'builtinGroup' | 'globalGroup' | 'domainLocalGroup';

export interface DirectoryObject {
  readonly id: string;
  /** A user's full name, or a computer or group name. */
  readonly name: string;
  readonly objectType: ObjectType;
  /** The account ID for a user, or null for other objects. */
  readonly account: string | null;
  readonly isDisabled?: boolean;
  /** The translation key of the text in the Description column. */
  readonly description?: 'networkName' | 'prestaged';
}

const builtinGroups = [
  'Account Operators',
  'Administrators',
  'Backup Operators',
  'Guests',
  'Print Operators',
  'Server Operators',
  'Users',
] as const;

const globalGroups = [
  'Domain Admins',
  'Domain Computers',
  'Domain Controllers',
  'Domain Users',
  'Enterprise Admins',
  'Schema Admins',
] as const;

/** The groups that DomainPrep creates (E-39b). */
const exchangeGroups = [
  ['Exchange Domain Servers', 'globalGroup'],
  ['Exchange Enterprise Servers', 'domainLocalGroup'],
] as const;

/** Lists the objects in a container, sorted by name. */
export function listDirectoryObjects(
  world: World,
  container: DirectoryContainerId,
): readonly DirectoryObject[] {
  return listers[container](world).toSorted((a, b) => compareNames(a.name, b.name));
}

const listers: Readonly<Record<DirectoryContainerId, (world: World) => readonly DirectoryObject[]>> = {
  builtin: () => builtinGroups.map((name) => object(name, 'builtinGroup')),
  computers: (world) => [
    ...rows(world, 'node')
      .filter((node) => node.domain !== null || node.domainAfterRestart !== undefined)
      .map((node) => object(node.name, 'computer')),
    ...listComputerObjects(world)
      .filter(({ deleted }) => deleted !== true)
      .map(
        ({ name, disabled, prestaged }): DirectoryObject => ({
          ...object(name, 'computer'),
          id: `networkName:${name}`,
          isDisabled: disabled === true,
          description: prestaged === true ? 'prestaged' : 'networkName',
        }),
      ),
  ],
  domainControllers: (world) =>
    listDomainControllers(world).map((controller) =>
      object(getControllerName(world, controller), 'computer'),
    ),
  users: (world) => [
    ...listDomainAccounts(world).map((account) => ({
      id: account.id,
      name: account.displayName || account.name,
      objectType: 'user' as const,
      account: account.id,
      isDisabled: account.disabled === true,
    })),
    ...globalGroups.map((name) => object(name, 'globalGroup')),
    ...(world.directory.domainPrepared ? exchangeGroups.map(([name, type]) => object(name, type)) : []),
  ],
};

function object(name: string, objectType: ObjectType): DirectoryObject {
  return { id: `${objectType}:${name}`, name, objectType, account: null };
}

function compareNames(a: string, b: string): number {
  const [left, right] = [a.toLowerCase(), b.toLowerCase()];
  if (left === right) return 0;
  return left < right ? -1 : 1;
}
