/** The payload of each event that this subject logs. */
export interface RunEvents {
  'mail.waits': { evs: string };
  'mail.flows': { evs: string };
  'users.connected': { evs: string; users: number };
  'users.lost': { evs: string; users: number };
  'users.restored': { evs: string; users: number; minutes: number };
  'users.complain': { evs: string; complaint: string };
  'users.complaintEnded': { evs: string; complaint: string };
  /** Users no longer notice the problem, but only because their server is down. */
  'users.complaintMasked': { evs: string; complaint: string };
  'risk.began': { reasons: string };
  'risk.ended': { minutes: number };
  'fault.struck': { fault: string; faultKind: string; hit: string };
  'fault.healed': { fault: string; hit: string };
  /** A transient fault ended without intervention. */
  'fault.passed': { fault: string; hit: string };
  /** A scripted colleague ran a command. `fault` identifies the action as a cause in the ledger. */
  'colleague.acted': { fault: string; command: string };
  /** A colleague has finished the work that the trainee asked for, with or without a mistake. */
  'colleague.finished': { objective: string };
  /** `step` counts from 1. */
  'colleague.skipped': { objective: string; step: number; command: string };
  'colleague.corrected': { objective: string; mistake: string };
  'technician.called': { faultKind: string; hit: string; minutes: number };
  'technician.mended': { faultKind: string; hit: string };
  'technician.foundNothing': { faultKind: string; hit: string };
  'command.accepted': { seq: number; command: string };
  'command.refused': { seq: number; command: string; reason: string };
  'objective.met': { objective: string };
  'incident.resolved': { minutes: number };
  'level.ended': { outcome: string };
}
