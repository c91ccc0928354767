/** Rejection and warning codes for Exchange service packs. */
export const exchangeUpdateReasonCodes = [
  'exchangeUpdate.installed',
  'exchangeUpdate.incomplete',
  'exchangeUpdate.repeatSetup',
  'exchangeUpdate.activeNode',
  'exchangeUpdate.notRunning',
  'exchangeUpdate.leavesMixedFiles',
  'exchangeUpdate.oneAtATime',
  'exchangeUpdate.upgradeBlocked',
  'exchangeUpdate.noUpgrade',
  'exchangeUpdate.needsServicePack',
] as const;
