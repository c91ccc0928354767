/** The payload of each event that this subject logs. */
export interface ProductionEvents {
  /** `quarter` is the one that follows the review. */
  'year.reviewOpened': { quarter: number };
  /** A power feed or a site is down, and will return without a repair. */
  'year.outsideFailure': { hit: string };
  'year.outsideFailureEnded': { hit: string };
  /** A device is out of service until its vendor has finished with it. */
  'year.vendorService': { hit: string; hours: number };
  /** The last maintenance window before the finale has opened. */
  'year.finaleAhead': { weight: number };
  'year.finaleBegan': { weight: number };
  'year.firmwareStarted': { minutes: number };
  'year.firmwareAborted': { minutes: number };
  /** The daily inspection has found a hardware fault in the device. */
  'year.ticketOpened': { device: string };
  'year.restartsStopped': { node: string };
  'shift.proposed': { proposal: string };
  /** The fault that follows from a shift's proposal has occurred. */
  'shift.problemReported': { proposal: string };
  'year.proposed': { proposal: string };
  /** The colleague has replaced a change request with one that has a safe plan. */
  'year.requestRevised': { proposal: string };
  /** The colleague has taken the virtual servers offline, to test a change or to roll it back. */
  'year.workStarted': { minutes: number };
  'year.workEnded': { proposal: string };
  'year.requestExpired': { proposal: string };
  /** The trainee has brought a virtual server online during the test. */
  'year.workAborted': { proposal: string };
  'year.workOvertaken': { proposal: string };
  /** The change has caused a fault, and the colleague offers a rollback. */
  'year.workFailed': { proposal: string };
  /** The last maintenance window before a change is due has opened. */
  'year.lastWindow': { change: string };
  'year.changeDone': { change: string };
  'year.changeMissed': { change: string };
}
