import type { Command, WeaknessId } from '#domain';
import {
  domainAdministratorGroupsOf,
  exchangeRoleOf,
  findAccountByName,
  findClusterServiceAccount,
  findNodeByName,
  findResourceByName,
  isRightDefinedByPolicy,
  listClusterNodes,
  missingClusterServiceRights,
  sameName,
} from '#domain/selectors';
import { GRANT_AUDITING } from './fault-repairs.ts';
import { getHostOfEvs, issue, type Repair, send, whileOffline } from './procedure.ts';

const revokePrivileges: Repair = (world, account) => {
  const row = findAccountByName(world, account);
  const isServiceAccount = row === findClusterServiceAccount(world);
  const nodes = listClusterNodes(world).filter(
    ({ localAdministrators = [] }) =>
      !isServiceAccount && localAdministrators.some((one) => sameName(one, account)),
  );
  return issue(
    world,
    ...(row === undefined ? [] : domainAdministratorGroupsOf(row)).map(
      (group): Command => ({ type: 'removeFromGroup', group, account }),
    ),
    ...nodes.map(
      ({ name }): Command => ({ type: 'removeFromGroup', group: 'Administrators', account, node: name }),
    ),
    ...(exchangeRoleOf(world, account) ? [{ type: 'delegateExchange', account, role: 'none' } as const] : []),
  );
};

const grantRights: Repair = (world, node) => {
  const row = findNodeByName(world, node);
  const account = findClusterServiceAccount(world)?.name ?? '';
  const userRights = world.directory.policies?.nodes ?? row?.userRights;
  const rights =
    row === undefined
      ? []
      : missingClusterServiceRights(world, { ...row, ...(userRights && { userRights }) });
  return issue(
    world,
    { type: 'addToGroup', group: 'Administrators', account, node },
    ...rights.flatMap((right): readonly Command[] =>
      isRightDefinedByPolicy(world, right)
        ? [
            { type: 'setPolicyUserRight', policy: 'nodes', right, account, granted: true },
            { type: 'refreshGroupPolicy', node },
          ]
        : [{ type: 'setUserRight', node, right, account, granted: true }],
    ),
  );
};

export const enableAccount = send((_, name) => ({
  type: 'setUserProperties',
  name,
  passwordNeverExpires: true,
  mustChangePassword: false,
  disabled: false,
  locked: false,
}));

export const securityRepairs = {
  excessPrivilege: revokePrivileges,
  databaseShared: (world, resource) => whileOffline(world, resource, { type: 'deleteResource', resource }),
  serviceAccountAtRisk: enableAccount,
  oldPassword: send((world, node) => ({
    type: 'setServicePassword',
    node,
    password: findClusterServiceAccount(world)?.password ?? '',
  })),
  rightsMissing: grantRights,
  exchangeRightsMissing: (world, member) =>
    issue(
      world,
      { type: 'setExchangeGroupMembership', group: 'Exchange Domain Servers', member, isMember: true },
      {
        type: 'setExchangeGroupMembership',
        group: 'Exchange Enterprise Servers',
        member: 'Exchange Domain Servers',
        isMember: true,
      },
      GRANT_AUDITING,
    ),
  // Only the actions that apply to the object are accepted (O-6, O-9, O-11).
  kerberosBroken(world, resource) {
    const name = findResourceByName(world, resource)?.parameters.networkName ?? '';
    const actions = ['restore', 'enable', 'grantPermissions'] as const;
    return issue(
      world,
      ...actions.map((action): Command => ({ type: 'changeComputerObject', name, action })),
    );
  },
  kerberosOff: (world, resource) =>
    whileOffline(world, resource, {
      type: 'setResourceProperties',
      resource,
      parameters: { requireKerberos: true },
    }),
  monitorRemoved: send((world, server) => ({
    type: 'setMonitoring',
    node: getHostOfEvs(world, server),
    server,
    watchMta: true,
  })),
  sslOff: send((world, server) => ({
    type: 'setProtocolProperties',
    node: getHostOfEvs(world, server),
    server,
    protocol: 'http',
    requireSsl: true,
  })),
} satisfies Partial<Record<WeaknessId, Repair>>;
