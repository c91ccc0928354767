/**
 * The kinds of weakness. A weakness does not affect users until the next failure. Each kind is defined in a
 * `*-weaknesses.ts` module.
 */
export type WeaknessId =
  | 'nodePaused'
  | 'nodeOff'
  | 'serviceStopped'
  | 'exchangeMissing'
  | 'exchangeVersion'
  | 'ownerExcluded'
  | 'protocolDisabled'
  | 'singleFeed'
  | 'singlePath'
  | 'heartbeatsOff'
  | 'restartOff'
  | 'groupUnaffected'
  | 'failoverOff'
  | 'noAntiAffinity'
  | 'failbackAtOnce';
