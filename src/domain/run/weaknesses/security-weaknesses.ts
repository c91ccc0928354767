import { findComputerObjectProblem, isKerberosBroken } from '../../cluster/resources/computer-objects.ts';
import { rows } from '../../core/tables.ts';
import { isSslRequired } from '../../exchange/certificates.ts';
import { findClusterServiceAccount, isBuiltInAdministrator } from '../../windows/accounts.ts';
import { isExchangeGroupMember } from '../../windows/directory/exchange-groups.ts';
import { grantsExchangeAuditing } from '../../windows/directory/group-policy.ts';
import {
  domainAdministratorGroupsOf,
  exchangeRoleOf,
  isServiceAccountLocalAdmin,
  missingClusterServiceRights,
} from '../../windows/security.ts';
import { listMemberNamesWhere } from './node-weaknesses.ts';
import { defineLoss } from './safeguards.ts';
import { listResourceNamesWhere } from './setting-weaknesses.ts';
import type { WeaknessSpec } from './weakness.ts';

/** An account administers the domain, or the Cluster service account administers Exchange (L-47, E-35). */
export const excessPrivilegeWeakness: WeaknessSpec = {
  standing: (world) =>
    rows(world, 'account')
      .filter((account) => !isBuiltInAdministrator(account))
      .filter(
        (account) =>
          domainAdministratorGroupsOf(account).length > 0 ||
          (account === findClusterServiceAccount(world) && exchangeRoleOf(world, account.name) !== null),
      )
      .map(({ name }) => name),
};

/** The Cluster service account cannot log on, or its password will expire (F-25, O-26). */
export const serviceAccountAtRiskWeakness: WeaknessSpec = {
  standing(world) {
    const account = findClusterServiceAccount(world);
    const canLogOn =
      account !== undefined && !account.disabled && !account.locked && !account.mustChangePassword;
    return world.cluster === null || (canLogOn && account.passwordNeverExpires)
      ? []
      : [world.cluster.serviceAccount];
  },
};

/** The node stores an outdated password, so its Cluster service will fail at its next start (F-25). */
export const oldPasswordWeakness: WeaknessSpec = {
  standing: (world) => listMemberNamesWhere(world, ({ servicePasswordStale }) => servicePasswordStale),
};

/** The Cluster service account lacks a right on the node, now or after the next policy refresh (L-48, O-19). */
export const rightsMissingWeakness: WeaknessSpec = {
  standing: (world) =>
    listMemberNamesWhere(world, (node) => {
      const policy = world.directory.policies?.nodes;
      const forms = policy === undefined ? [node] : [node, { ...node, userRights: policy }];
      // Without local changes, the rights are those that the cluster wizards granted.
      return forms
        .filter(({ userRights, localAdministrators }) => (userRights ?? localAdministrators) !== undefined)
        .some(
          (one) =>
            !isServiceAccountLocalAdmin(world, one) || missingClusterServiceRights(world, one).length > 0,
        );
    }),
};

/** The node lacks a group membership or the auditing right that Exchange needs to start (O-30, O-32). */
export const exchangeRightsMissingWeakness: WeaknessSpec = {
  standing(world) {
    const areGroupsIntact =
      isExchangeGroupMember(world, 'Exchange Enterprise Servers', 'Exchange Domain Servers') &&
      grantsExchangeAuditing(world.directory.policies?.domainControllers);
    return listMemberNamesWhere(
      world,
      ({ name, exchange }) =>
        exchange !== null &&
        !(areGroupsIntact && isExchangeGroupMember(world, 'Exchange Domain Servers', name)),
    );
  },
};

/** A network name's computer object would stop it from coming online, or breaks Kerberos (O-6, O-9, O-11). */
export const kerberosBrokenWeakness: WeaknessSpec = {
  standing: (world) =>
    listResourceNamesWhere(
      world,
      (one) =>
        one.resourceType === 'Network Name' &&
        (findComputerObjectProblem(world, one) !== null || isKerberosBroken(world, one)),
    ),
};

/** A network name no longer uses Kerberos (O-1). */
export const kerberosOffWeakness: WeaknessSpec = {
  ...defineLoss('kerberosOff', (world) =>
    rows(world, 'resource')
      .filter(({ parameters }) => parameters.requireKerberos === true)
      .map(({ id, group, name }) => ({ id, kind: group, name })),
  ),
  // `resourceOffline` reports a deleted name.
  isAcceptable: (world, subject) => !rows(world, 'resource').some(({ name }) => name === subject),
};

/** Outlook Web Access no longer requires SSL. Front-end servers need that, because they forward HTTP (E-75). */
export const sslOffWeakness: WeaknessSpec = {
  ...defineLoss('sslOff', (world) =>
    rows(world, 'evs')
      .filter(isSslRequired)
      .map(({ id, name }) => ({ id, kind: id, name, evs: id })),
  ),
  isAcceptable: (world) => world.frontEnds !== undefined,
};
