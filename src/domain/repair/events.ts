type PartEvent = {
  part: string;
  device: string;
  /** The computer that contains the part. Empty for shared equipment. */
  node: string;
};

type RaidEvent = {
  array: string;
  disk: number;
};

/** The payload of each event that this subject logs. */
export interface RepairEvents {
  /** A management agent has detected the failure. It cannot tell a failed card from a failed cable (HW-42). */
  'part.failed': PartEvent;
  'part.predictive': PartEvent;
  /** A working power supply has no input, and another supply keeps the device running. */
  'part.inputLost': PartEvent;
  'part.inputRestored': PartEvent;
  'part.removed': PartEvent;
  'part.installed': PartEvent;
  'part.tagged': PartEvent;
  'part.ordered': { partKind: string; minutes: number };
  'part.shipped': { partKind: string; hours: number };
  'part.delivered': { partKind: string };
  'raid.degraded': RaidEvent;
  'raid.rebuilding': RaidEvent;
  'raid.healthy': RaidEvent;
  'raid.failed': RaidEvent;
}
