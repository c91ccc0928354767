// The lines for Active Directory and DNS, whose programs both shells run.
import type { CommandOf, World } from '#domain';
import {
  findAccountByName,
  findNodeByName,
  getControllerName,
  listDomainControllers,
  listRespondingControllers,
} from '#domain/selectors';
import { join, type Lines, type LineTable, NO_LINES, type Tag } from './line.ts';

/** Returns a domain controller that a server can reach, or else the first one. They also run DNS and WINS. */
export function findController(world: World, node: string): string | undefined {
  const reachable = listRespondingControllers(world, undefined, findNodeByName(world, node)?.id ?? 'node:');
  const [controller] = [...reachable, ...listDomainControllers(world)];
  return controller && getControllerName(world, controller);
}

/** Returns the distinguished name in a default container, or null if the name would need escapes. */
export function locate({ directory }: World, name: string, container: 'Users' | 'Computers'): string | null {
  const domain = directory.domain.split('.').map((label) => `DC=${label}`);
  return /^[# ]|[,+=;<>\\]| $/.test(name) ? null : [`CN=${name}`, `CN=${container}`, ...domain].join(',');
}

/** An asterisk makes the tools ask for the password. */
const asPassword = (password: string): string | null => (password === '*' ? null : password);

const yesNo = (option: string, isOn: boolean | undefined, current?: boolean) =>
  isOn !== undefined && isOn !== current && `-${option} ${isOn ? 'yes' : 'no'}`;

function setUserProperties(command: CommandOf<'setUserProperties'>, world: World, line: Tag): Lines {
  const { name, displayName, locked } = command;
  const account = findAccountByName(world, name);
  const { locked: isLocked = false, disabled: isDisabled = false } = account ?? {};
  if (locked === true && !isLocked) return NO_LINES;
  // Unlocking an account with `net user` also enables it.
  const unlocks = locked === false && isLocked;
  const options = [
    displayName !== undefined && displayName !== account?.displayName && line`-display ${displayName}`,
    yesNo('pwdneverexpires', command.passwordNeverExpires, account?.passwordNeverExpires),
    yesNo('mustchpwd', command.mustChangePassword, account?.mustChangePassword),
    yesNo('disabled', command.disabled ?? isDisabled, isDisabled && !unlocks),
  ];
  return [
    unlocks && line`net user ${name} /active:yes /domain`,
    options.some((option) => option !== false) &&
      join([line`dsmod user ${locate(world, name, 'Users')}`, ...options]),
  ];
}

function changeMembership(command: CommandOf<'addToGroup' | 'removeFromGroup'>, _: World, line: Tag): Lines {
  const { type, group, account } = command;
  const option = type === 'addToGroup' ? '/add' : '/delete';
  return group === 'Administrators'
    ? [join([line`net localgroup ${group} ${account}`, option])]
    : [join([line`net group ${group} ${account.replace(/^.*\\/, '')}`, option, '/domain'])];
}

function changeComputerObject(
  { name, action }: CommandOf<'changeComputerObject'>,
  world: World,
  line: Tag,
): Lines {
  const computer = locate(world, name, 'Computers');
  const enable = line`dsmod computer ${computer} -disabled no`;
  // A current server does not have AdRestore, which brings an object back disabled (O-122).
  const reanimate = world.generation === 'current' ? null : line`adrestore -r ${name}`;
  return {
    enable: [enable],
    disable: [line`dsmod computer ${computer} -disabled yes`],
    reset: [line`dsmod computer ${computer} -reset`],
    delete: [line`dsrm ${computer} -noprompt`],
    reanimate: [reanimate],
    restore: [reanimate, enable],
    grantPermissions: NO_LINES,
    revokePermissions: NO_LINES,
  }[action];
}

export const directoryLines: LineTable<Tag> = {
  createUser: ({ name, displayName, password, mailbox, ...flags }, world, line) => [
    mailbox !== undefined
      ? null
      : join([
          line`dsadd user ${locate(world, name, 'Users')} -pwd ${asPassword(password)}`,
          line`-display ${displayName.trim() === '' ? name : displayName}`,
          yesNo('pwdneverexpires', flags.passwordNeverExpires, false),
          yesNo('mustchpwd', flags.mustChangePassword, false),
        ]),
  ],
  setUserProperties,
  resetPassword: ({ name, password, mustChangePassword }, world, line) => [
    join([
      line`dsmod user ${locate(world, name, 'Users')} -pwd ${asPassword(password)}`,
      yesNo('mustchpwd', mustChangePassword, false),
    ]),
  ],
  deleteUser: ({ name }, world, line) => [line`dsrm ${locate(world, name, 'Users')} -noprompt`],
  addToGroup: changeMembership,
  removeFromGroup: changeMembership,
  createComputerObject: ({ name, grantsPermissions }, world, line) => [
    grantsPermissions ? null : line`dsadd computer ${locate(world, name, 'Computers')}`,
  ],
  changeComputerObject,
  changePrincipalName: ({ name, principalName, action }, _, line) => [
    line`setspn -${action === 'add' ? 'A' : 'D'} ${principalName} ${name}`,
  ],
  refreshGroupPolicy: () => ['gpupdate /force'],
  synchronizeClock: ({ node, source }, world, line) => [
    source === 'domain' ? 'w32tm /resync' : line`net time ${`\\\\${findController(world, node)}`} /set /y`,
  ],
  addDnsRecord: ({ node, name, address }, world, line) => [
    line`dnscmd ${findController(world, node)} /recordadd ${world.directory.domain} ${name} A ${address}`,
  ],
  deleteDnsRecord: ({ node, name }, world, line) => [
    line`dnscmd ${findController(world, node)} /recorddelete ${world.directory.domain} ${name} A /f`,
  ],
};
