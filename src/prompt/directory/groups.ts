import type { Command, DomainAdministratorGroup, ExchangeGroup, World } from '#domain';
import {
  domainAdministratorGroups,
  domainAdministratorGroupsOf,
  exchangeGroups,
  listDomainAccounts,
  listExchangeGroupMembers,
  rows,
} from '#domain/selectors';

type DomainGroup = DomainAdministratorGroup | ExchangeGroup;

const isExchangeGroup = (group: DomainGroup): group is ExchangeGroup =>
  exchangeGroups.some((name) => name === group);

/** Lists the domain's groups. DomainPrep creates the Exchange groups (O-30). */
export const listDomainGroups = ({ directory }: World): readonly DomainGroup[] => [
  ...domainAdministratorGroups,
  ...(directory.domainPrepared ? exchangeGroups : []),
];

/** Lists the groups that `net group` manages. Exchange Enterprise Servers is a domain local group. */
export const listGlobalGroups = (world: World): readonly DomainGroup[] =>
  listDomainGroups(world).filter((group) => group !== 'Exchange Enterprise Servers');

/** Lists the logon names of the users and member servers. */
export const listAccountNames = (world: World): readonly string[] => [
  ...listDomainAccounts(world).map(({ name }) => name),
  ...rows(world, 'node').flatMap(({ name, domain }) => (domain === null ? [] : [`${name}$`])),
];

export function listMemberNames(world: World, group: DomainGroup): readonly string[] {
  if (isExchangeGroup(group)) return listExchangeGroupMembers(world, group);
  return listDomainAccounts(world)
    .filter((account) => domainAdministratorGroupsOf(account).includes(group))
    .map(({ name }) => name);
}

export const createMembershipCommand = (group: DomainGroup, member: string, isMember: boolean): Command =>
  isExchangeGroup(group)
    ? { type: 'setExchangeGroupMembership', group, member, isMember }
    : { type: isMember ? 'addToGroup' : 'removeFromGroup', group, account: member };
