import {
  type Command,
  domainAdministratorGroups,
  exchangeRoles,
  findAccountByName,
  rows,
  simulatedUserRights,
  type World,
} from '#domain';
import { pickFrom } from './pick-from.ts';

const perNode = (world: World, make: (node: string) => Command): readonly Command[] =>
  rows(world, 'node').map(({ name }) => make(name));
const pickAccount = (pick: number): string =>
  pickFrom(['clussvc', 'Administrator', 'clussvc', 'nobody'], pick);

type CommandGenerator = (world: World, pick: number) => readonly Command[];

const memberships: CommandGenerator = (world, pick) => [
  ...perNode(world, (node) => ({
    type: 'addToGroup',
    group: 'Administrators',
    account: pickAccount(pick),
    node,
  })),
  { type: 'addToGroup', group: pickFrom(domainAdministratorGroups, pick), account: pickAccount(pick) },
];

/** Generates logon and permission commands. */
export const accountCommandGenerators = {
  logOn: (world, pick) =>
    perNode(world, (node) => {
      const account = pickFrom(['Administrator', 'Administrator', `${node}\\Administrator`, 'clussvc'], pick);
      const password = findAccountByName(world, account)?.password ?? 'Passw0rd!';
      const newPassword = pick % 3 === 0 ? { newPassword: 'Chang3d!pass' } : {};
      return { type: 'logOn', node, account, password, ...newPassword };
    }),
  logOff: (world) => perNode(world, (node) => ({ type: 'logOff', node })),
  addToGroup: memberships,
  removeFromGroup: (world, pick) =>
    memberships(world, pick).map((command) => ({ ...command, type: 'removeFromGroup' }) as Command),
  setUserRight: (world, pick) =>
    perNode(world, (node) => ({
      type: 'setUserRight',
      node,
      right: pickFrom(simulatedUserRights, Math.trunc(pick / 2)),
      account: pickFrom(['clussvc', 'clussvc', 'Administrators'], pick),
      granted: pick % 2 === 0,
    })),
  delegateExchange: (_world, pick) => [
    {
      type: 'delegateExchange',
      account: pickAccount(pick),
      role: pickFrom([...exchangeRoles, 'none'], Math.trunc(pick / 3)),
    },
  ],
} as const satisfies Readonly<Record<string, CommandGenerator>>;
