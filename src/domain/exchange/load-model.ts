/**
 * Parameters for simulated server load [SIM]. The only documented figure is 40% CPU at 1,900 connections
 * (L-10, L-11). The other values are chosen to reproduce it. CPU is in percent of all processors, and memory
 * is in KB. Load makes users complain, but never causes downtime.
 */
export const serverLoadParameters = {
  /** The connection count at which `cpuAtLimit` applies (L-10). CPU use grows linearly with connections. */
  connectionLimit: 1_900,
  /** CPU use per process at the connection limit. With `cpuIdle`, it totals the documented 40% (L-11). */
  cpuAtLimit: { store: 28, web: 4, attendant: 2, system: 4 },
  /** The CPU use from which users find a server slow. */
  cpuSaturated: 95,
  /** The CPU use of an idle Windows installation. */
  cpuIdle: { system: 1, services: 1 },
  /** The Resource Monitor's CPU use for each resource in a pending state. */
  cpuPending: 2,
  /** The Cluster service's CPU use while it starts, joins or forms a cluster, or moves resources. */
  cpuClusterStart: 10,
  cpuClusterWork: 3,
  /** The CPU use of an Exchange or DTC process that is starting or stopping. */
  cpuServiceStart: 5,
  /** The store's CPU use while it replays transaction logs before mounting (E-48, E-49). */
  cpuRecovery: 35,
  cpuJob: {
    createCluster: 12,
    createFailoverCluster: 12,
    addNode: 12,
    installExchange: 45,
    installExchangeServicePack: 45,
    formatVolume: 6,
    repairVolume: 10,
    checkVolume: 10,
    backUpStores: 12,
    restoreStore: 15,
    databaseTool: 25,
    mergeMailboxes: 9,
    moveMailboxes: 9,
    moveDatabase: 8,
    copyFiles: 8,
    moveReplicas: 6,
    installWindows: 0,
    installWindowsComponents: 20,
    installServicePack: 30,
    installUpdate: 30,
    validateCluster: 12,
    prepareForest: 8,
    prepareDomain: 8,
    removeExchange: 25,
    backUpNode: 15,
    restoreNode: 0,
    reinstallWindows: 0,
    restoreSystemState: 15,
  },
  /** 2 GB of RAM, with a page file of the same size. */
  physicalKb: 2_097_152,
  pageFileKb: 2_097_152,
  kernelKb: 68_000,
  /**
   * Store memory per connected user. At the connection limit (L-10), the total approaches the documented
   * memory warning level (L-12).
   */
  storeKbPerUser: 500,
  linkSpeedMbps: 100,
  /** Network traffic per connected user, and heartbeat traffic per peer node. */
  kbitPerUser: 20,
  kbitPerPeer: 10,
} as const;
