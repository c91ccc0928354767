/** The local game server's route for the copies of a learner's progress: `/<path>/<copy>/<storage key>`. */
export const DISK_COPY_PATH = 'disk-copies';
/** The header that every request to that route must have. */
export const DISK_COPY_HEADER = 'x-cluster-room';

/** The progress of one browser. */
export interface DiskCopy {
  readonly id: string;
  readonly computer: string;
  /** The time of the latest change, in epoch milliseconds. */
  readonly savedAt: number;
  readonly keys: readonly string[];
}

/** The copies of the operating system account that runs the program, newest first. */
export interface DiskCopyList {
  readonly folder: string;
  readonly account: string;
  readonly copies: readonly DiskCopy[];
}
