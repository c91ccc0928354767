// The commands for Active Directory, its policies and the name services.
import type { CommandOf, World } from '#domain';
import { findAccountByName } from '#domain/selectors';
import { type Guide, inPlace } from './guide.ts';

/** Active Directory Users and Computers lists an account by its display name. */
const nameAccount = (world: World, name: string) => ({
  listed: findAccountByName(world, name)?.displayName || name,
});

const membership = {
  otherPlace: ({ group }) => group === 'Administrators' && 'computer-management',
  task({ type, group }) {
    if (type === 'addToGroup') return group === 'Administrators' ? 'addLocalAdministrator' : null;
    return group === 'Administrators' ? 'removeLocalAdministrator' : 'removeDomainAdministrator';
  },
  values: ({ account }, world) => nameAccount(world, account),
} satisfies Guide<CommandOf<'addToGroup' | 'removeFromGroup'>>;

const isRestore = ({ action }: CommandOf<'changeComputerObject'>) =>
  action === 'restore' || action === 'reanimate';

export const directoryGuides = {
  ...inPlace('users-and-computers', {
    createUser: {
      names: 'name',
      isDone: (world, { name }) => world.cluster !== null || findAccountByName(world, name) !== undefined,
    },
    setUserProperties: { values: ({ name }, world) => nameAccount(world, name) },
    resetPassword: {
      assumes: { mustChangePassword: false },
      values: ({ name }, world) => nameAccount(world, name),
    },
    deleteUser: {},
    addToGroup: membership,
    removeFromGroup: membership,
    delegateExchange: { assumes: { role: 'none' } },
    createComputerObject: {},
    changeComputerObject: {
      identity: ['name', 'action'],
      otherPlace: (command) => isRestore(command) && 'command-prompt',
      task(command) {
        if (isRestore(command)) return 'restoreComputerObject';
        if (command.action === 'enable') return 'enableComputerObject';
        return command.action === 'grantPermissions' ? 'grantObjectPermissions' : null;
      },
    },
    allowObjectCreation: {},
    setExchangeGroupMembership: {
      assumes: { isMember: true },
    },
  }),
  ...inPlace('group-policy', { setPolicyUserRight: { assumes: { granted: true } }, setDomainPolicy: {} }),
  ...inPlace('local-security-policy', {
    setUserRight: { identity: ['node', 'right'], assumes: { granted: true } },
  }),
  ...inPlace('dns', {
    deleteDnsRecord: {
      values: (_, { directory }) => ({ zone: directory.domain }),
    },
    deleteWinsMapping: {},
  }),
  ...inPlace('command-prompt', {
    restoreUser: {},
    addDnsRecord: {},
    refreshGroupPolicy: {},
    changePrincipalName: {},
  }),
};
