/** The payload of each event that this subject logs. */
export interface HardwareEvents {
  'cable.connected': { from: string; to: string; cableKind: string };
  'cable.disconnected': { from: string; to: string; cableKind: string };
  'scsi.idSet': { port: string; id: number };
  'scsi.terminated': { port: string };
  'scsi.notTerminated': { port: string };
  /** A Fibre Channel switch's zones were replaced (T-17). */
  'zones.set': { device: string; count: number };
  /** A device joined or left the Fibre Channel loop, which pauses all traffic on it (T-16). */
  'loop.initialising': { device: string };
  'loop.ready': { device: string };
  /** A UPS lost its input power. `minutes` is the remaining runtime, rounded down. */
  'ups.onBattery': { device: string; minutes: number };
  /** A UPS whose runtime is not simulated has switched to its battery. */
  'ups.utilityLost': { device: string };
  'ups.depleted': { device: string };
  'ups.powerRestored': { device: string };
  'ups.overloadShutdown': { device: string };
  'power.overloaded': { device: string; watts: number; ratingWatts: number };
  'power.overloadEnded': { device: string };
  'breaker.tripped': { device: string };
  'breaker.reset': { device: string };
  /** A port of a running storage array lost its link to a switch or hub. */
  'array.linkLost': { port: string };
  'site.lost': { site: string };
  'site.restored': { site: string };
  'mirror.created': { array: string; mirror: string };
  /** A copy of a mirrored disk has fallen behind or has failed, and no longer serves data. */
  'mirror.copyStale': { array: string; disk: number };
  'mirror.copyFailed': { array: string; disk: number };
  'mirror.synchronized': { array: string; disk: number };
}
