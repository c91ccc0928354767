export type ProposalId =
  | 'networkDriver'
  | 'protectObjects'
  | 'cleanTapeDrive'
  | 'dynamicWins'
  | 'resetPassword'
  | 'blockRpc'
  | 'desktopScanner'
  | 'usbDisk'
  | 'dismountPublicStore'
  | 'startOldServer'
  | 'requireSsl';

/** The facts on which the answer to a proposal depends in a year. They vary with the seed. */
export interface ChangeRequest {
  /** The time at which another team does what its notice announces. */
  readonly dueAt: number;
  /** Whether that notice applies to the cluster, so that a fault follows unless the change is made first. */
  readonly isNeeded: boolean;
  /** Whether the plan works. If not, it causes the fault that it should prevent. */
  readonly isSafe: boolean;
  /** The time for which the test of the change keeps the virtual servers offline. */
  readonly testMinutes: number;
  /** Present if the request replaces an earlier one for the same change. */
  readonly isRevised?: true;
  /** The sequence numbers of the commands that approved the change and its rollback. */
  readonly commands: readonly number[];
  /** Absent unless the change is approved. It is `overtaken` if its deadline passes while it is waiting. */
  readonly progress?:
    | 'waiting'
    | 'overtaken'
    | 'testing'
    | 'aborted'
    | 'done'
    | 'failed'
    | 'rollingBack'
    | 'undone';
  /** The groups that the latest test or rollback took offline. */
  readonly groups?: readonly string[];
  /** The incident that an unsafe plan has caused. */
  readonly incident?: string;
}

/** A change that a colleague has proposed. If the trainee does not answer in time, it is not made. */
export interface Proposal {
  readonly id: ProposalId;
  readonly at: number;
  /** A `deferred` change is approved for the next maintenance window. */
  readonly state: 'open' | 'approved' | 'deferred' | 'refused' | 'expired';
  /** Absent in a shift, where each proposal has one right answer. */
  readonly request?: ChangeRequest;
}
