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

/** A change that a colleague has proposed. If the trainee does not answer in time, it is not made. */
export interface Proposal {
  readonly id: ProposalId;
  readonly at: number;
  readonly state: 'open' | 'approved' | 'refused' | 'expired';
}
