const common = 's server d domain u p q uc uco uci';
const userAttributes =
  'desc upn fn mi ln empid office tel email hometel pager mobile fax iptel webpg title dept company mgr ' +
  'hmdir hmdrv profile loscr canchpwd reversiblepwd acctexpires';

/** The switches of the real directory service tools that the simulation refuses. */
export const unsimulatedDsSwitches = {
  dsadd: `${common} ${userAttributes} samid loc memberof disabled`.split(' '),
  dsget: `${common} c l dn samid sid desc secgrp scope memberof expand`.split(' '),
  dsmod: `${common} ${userAttributes} c samid loc secgrp scope chmbr`.split(' '),
  dsquery: `${common} desc upn samid inactive stalepwd scope r gc limit`.split(' '),
  dsrm: `${common} c subtree exclude`.split(' '),
};

/** The object types of the real tools that the simulation refuses. */
export const unsimulatedDsTypes: Readonly<Record<keyof typeof unsimulatedDsSwitches, readonly string[]>> = {
  dsadd: ['contact', 'group', 'ou', 'quota'],
  dsget: ['computer', 'contact', 'ou', 'partition', 'quota', 'server', 'site', 'subnet', 'user'],
  dsmod: ['contact', 'ou', 'partition', 'quota', 'server'],
  dsquery: ['*', 'contact', 'ou', 'partition', 'quota', 'server', 'site', 'subnet'],
  dsrm: [],
};
