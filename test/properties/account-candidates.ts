import type { Command, World } from '#domain';
import {
  domainAdministratorGroups,
  exchangeGroups,
  exchangeRoles,
  findAccountByName,
  getControllerName,
  listDomainControllers,
  rows,
  simulatedUserRights,
} from '#domain/selectors';
import { computerObjectActions } from '../../src/domain/cluster/resources/computer-objects.ts';
import { pickFrom } from './pick-from.ts';

const perNode = (world: World, make: (node: string) => Command): readonly Command[] =>
  rows(world, 'node').map(({ name }) => make(name));
const pickAccount = (pick: number): string =>
  pickFrom(['clussvc', 'Administrator', 'clussvc', 'nobody'], pick);

const listNetworkNames = (world: World): readonly string[] =>
  rows(world, 'resource').flatMap(({ parameters }) => parameters.networkName ?? []);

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
  setServicePassword: (world, pick) =>
    perNode(world, (node) => {
      const current = findAccountByName(world, world.cluster?.serviceAccount ?? '')?.password ?? '';
      return { type: 'setServicePassword', node, password: pickFrom([current, current, 'Mistyped-1'], pick) };
    }),
  createComputerObject: (world, pick) =>
    listNetworkNames(world).map((name) => ({
      type: 'createComputerObject',
      name,
      grantsPermissions: pick % 3 > 0,
    })),
  changeComputerObject: (world, pick) =>
    listNetworkNames(world).map((name) => ({
      type: 'changeComputerObject',
      name,
      action: pickFrom(computerObjectActions, pick),
    })),
  changePrincipalName: (world, pick) =>
    listNetworkNames(world).map((name) => ({
      type: 'changePrincipalName',
      name,
      principalName: `SMTPSVC/${name}`,
      action: pick % 3 === 0 ? 'delete' : 'add',
    })),
  allowObjectCreation: (_world, pick) => [{ type: 'allowObjectCreation', granted: pick % 2 === 0 }],
  setExchangeGroupMembership: (world, pick) =>
    [...rows(world, 'node').map(({ name }) => name), exchangeGroups[0]].map((member) => ({
      type: 'setExchangeGroupMembership',
      group: pickFrom(exchangeGroups, Math.trunc(pick / 2)),
      member,
      isMember: pick % 2 === 0,
    })),
  setPolicyUserRight: (_world, pick) => [
    {
      type: 'setPolicyUserRight',
      policy: 'nodes',
      right: pickFrom(simulatedUserRights, Math.trunc(pick / 2)),
      account: 'clussvc',
      granted: pick % 2 === 0,
    },
    {
      type: 'setPolicyUserRight',
      policy: 'domainControllers',
      right: 'manageAuditing',
      account: exchangeGroups[1],
      granted: pick % 2 === 0,
    },
  ],
  setDomainPolicy: (_world, pick) => [{ type: 'setDomainPolicy', noLmHash: pick % 2 === 0 }],
  refreshGroupPolicy: (world) => perNode(world, (node) => ({ type: 'refreshGroupPolicy', node })),
  setDirectoryAccess: (world, pick) =>
    rows(world, 'evs').flatMap(({ name: server }) =>
      perNode(world, (node) => ({
        type: 'setDirectoryAccess',
        node,
        server,
        controllers: listDomainControllers(world)
          .slice(pick % 2)
          .map((one) => getControllerName(world, one)),
      })),
    ),
  delegateExchange: (_world, pick) => [
    {
      type: 'delegateExchange',
      account: pickAccount(pick),
      role: pickFrom([...exchangeRoles, 'none'], Math.trunc(pick / 3)),
    },
  ],
} as const satisfies Readonly<Record<string, CommandGenerator>>;
