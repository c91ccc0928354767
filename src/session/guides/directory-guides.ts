// The commands for Active Directory, its policies and the name services.
import type { CommandOf, World } from '#domain';
import { findAccountByName } from '#domain/selectors';
import { type Guide, inPlace, quote, when } from './guide.ts';

function formatDistinguishedName({ directory }: World, name: string, container: 'Users' | 'Computers') {
  const domain = directory.domain.split('.').map((label) => `DC=${label}`);
  return quote([`CN=${name}`, `CN=${container}`, ...domain].join(','));
}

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
  lines({ type, group, account }) {
    const change = `${quote(group)} ${quote(account)} ${type === 'addToGroup' ? '/add' : '/delete'}`;
    return [group === 'Administrators' ? `net localgroup ${change}` : `net group ${change} /domain`];
  },
} satisfies Guide<CommandOf<'addToGroup' | 'removeFromGroup'>>;

function formatAccount(command: CommandOf<'setUserProperties'>, world: World) {
  const { name, passwordNeverExpires: pwdneverexpires, mustChangePassword: mustchpwd, disabled } = command;
  const options = Object.entries({ pwdneverexpires, mustchpwd, disabled })
    .flatMap(([option, isOn]) => (isOn === undefined ? [] : `-${option} ${isOn ? 'yes' : 'no'}`))
    .join(' ');
  return [
    ...when(options !== '', `dsmod user ${formatDistinguishedName(world, name, 'Users')} ${options}`),
    ...when(command.locked === false, `net user ${quote(name)} /active:yes /domain`),
  ];
}

const isRestore = ({ action }: CommandOf<'changeComputerObject'>) =>
  action === 'restore' || action === 'reanimate';

export const directoryGuides = {
  ...inPlace('users-and-computers', {
    createUser: {
      names: 'name',
      isDone: (world, { name }) => world.cluster !== null || findAccountByName(world, name) !== undefined,
    },
    setUserProperties: { values: ({ name }, world) => nameAccount(world, name), lines: formatAccount },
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
      // `adrestore` brings an object back disabled (O-122), so a complete restore takes a second line.
      lines: (command, world) => [
        ...when(isRestore(command), `adrestore -r ${command.name}`),
        ...when(
          command.action === 'restore' || command.action === 'enable',
          `dsmod computer ${formatDistinguishedName(world, command.name, 'Computers')} -disabled no`,
        ),
      ],
    },
    allowObjectCreation: {},
    setExchangeGroupMembership: {
      assumes: { isMember: true },
      lines({ group, member, isMember }, world) {
        const container = member === 'Exchange Domain Servers' ? 'Users' : 'Computers';
        const change = `${isMember ? '-addmbr' : '-rmmbr'} ${formatDistinguishedName(world, member, container)}`;
        return [`dsmod group ${formatDistinguishedName(world, group, 'Users')} ${change}`];
      },
    },
  }),
  ...inPlace('group-policy', { setPolicyUserRight: { assumes: { granted: true } }, setDomainPolicy: {} }),
  ...inPlace('local-security-policy', {
    setUserRight: { identity: ['node', 'right'], assumes: { granted: true } },
  }),
  ...inPlace('dns', {
    deleteDnsRecord: {
      values: (_, { directory }) => ({ zone: directory.domain }),
      lines: ({ name }, { directory }) => [`dnscmd /recorddelete ${directory.domain} ${name} A /f`],
      powerShell: 'lines',
    },
    deleteWinsMapping: { lines: ({ name }) => [`netsh wins server delete name Name=${name}`] },
  }),
  ...inPlace('command-prompt', {
    addDnsRecord: {
      lines: ({ name, address }, { directory }) => [
        `dnscmd /recordadd ${directory.domain} ${name} A ${address}`,
      ],
      powerShell: 'lines',
    },
    refreshGroupPolicy: { lines: () => ['gpupdate /force'], powerShell: 'lines' },
    changePrincipalName: {},
  }),
};
