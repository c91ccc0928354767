/** The simulated products' durations, in milliseconds. A level can override individual values. */
export interface TimingProfile {
  /** The time from power-on until Windows is running [SIM]. */
  readonly bootMs: number;
  /** The duration of a clean Windows shutdown [SIM]. */
  readonly shutdownMs: number;
  /** The time until an interface is considered lost: two missed heartbeats (W-5). */
  readonly interfaceLostMs: number;
  /** The time until a node is considered lost: six missed heartbeats (W-6). */
  readonly nodeLostMs: number;
  /** The duration of each of the five regroup stages (W-24). */
  readonly regroupMs: number;
  /** How long a challenger waits for the quorum owner to renew its reservation. */
  readonly arbitrationWaitMs: number;
  /** The time from reserving the quorum disk until it is online (Q-18 minus Q-16). */
  readonly quorumMountMs: number;
  /** The delay before a failed Cluster service restarts (W-25, N-23). */
  readonly serviceRestartMs: number;
  /** The time from starting the Cluster service until it looks for a sponsor [SIM]. */
  readonly serviceStartMs: number;
  /** The time to authenticate, check versions and copy the database when joining (N-26) [SIM]. */
  readonly joinMs: number;
  /** The time to form the cluster (N-24 steps 5 and 6) [SIM]. */
  readonly formMs: number;
  /** The time to stop the Cluster service after its groups have moved [SIM]. */
  readonly serviceStopMs: number;
  /** How long the Cluster service can hang before it is terminated: ClusSvcHeartbeatTimeout (N-34). */
  readonly serviceHangMs: number;
  /** How long a Fibre Channel loop is unavailable after a device joins or leaves (T-16). */
  readonly loopInitialisationMs: number;
  readonly createClusterMs: number;
  readonly addNodeMs: number;
  readonly installExchangeMs: number;
  readonly removeExchangeMs: number;
  /** The duration of text-mode and GUI-mode Windows Setup, up to the restart. */
  readonly installWindowsMs: number;
  readonly windowsComponentsMs: number;
  readonly prepareForestMs: number;
  readonly prepareDomainMs: number;
  readonly formatVolumeMs: number;
  /** The durations of an ASR backup and a System State backup [SIM]. */
  readonly asrBackupMs: number;
  readonly systemStateBackupMs: number;
  /** The duration of an Automated System Recovery restore, up to the final restart [SIM]. */
  readonly restoreNodeMs: number;
  /** The duration of a clean Windows installation from CD [SIM]. */
  readonly reinstallWindowsMs: number;
  readonly restoreSystemStateMs: number;
  /** The time to move one mailbox to another store [SIM]. */
  readonly moveMailboxMs: number;
  /** The time to move 1 GB of a database to another path [SIM]. */
  readonly moveGigabyteMs: number;
  /** The time to move a storage group's logs and system files [SIM]. */
  readonly moveLogsMs: number;
  /**
   * The disk reservation renewal interval, which is also the longest delay in detecting a lost disk.
   */
  readonly reservationMs: number;
  /**
   * The default LooksAlive interval. It also determines how soon an IP address fails after link loss
   * (W-20).
   */
  readonly looksAliveMs: number;
  /** The default IsAlive interval. */
  readonly isAliveMs: number;
  /** The range of random startup times by resource type (F-50). It takes precedence over the type's spec. */
  readonly onlineMs: Readonly<Record<string, readonly [number, number]>>;
  /** The range of random stop times by resource type (F-50). It takes precedence over the type's spec. */
  readonly offlineMs: Readonly<Record<string, readonly [number, number]>>;
  /** The polling interval of the Exchange health thread (E-41). */
  readonly exchangeHealthMs: number;
  /** How long an Exchange resource can be unresponsive before it fails (E-42). */
  readonly isAliveTimeoutMs: number;
  /** The range of random log replay times after a dirty shutdown (F-51, E-49). */
  readonly logReplayMs: readonly [number, number];
  /** The duration of every repair visit if the technician is on site. Otherwise, it depends on the fault. */
  readonly technicianMs?: number;
}
