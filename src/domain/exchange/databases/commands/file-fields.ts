import type { ServerRefFields, StorageGroupRefFields } from '../../commands/exchange-support.ts';
import type { LogSelection } from '../log-transfers.ts';

/** Identifies a file on a server's disks. */
export interface DataFileFields extends ServerRefFields {
  readonly path: string;
  /** Affects only the named file. By default, an `.edb` file also stands for its `.stm` file (D-1). */
  readonly singleFile?: boolean;
}

export interface MoveDataFile extends DataFileFields {
  readonly type: 'moveDataFile';
  /** The full path that the file receives. */
  readonly destination: string;
  readonly copy?: boolean;
  /** Replaces a file that is already at the destination. */
  readonly overwrite?: boolean;
}

/** Selects log files of a storage group. `node` is the computer on which the command is typed. */
export interface LogFileFields extends StorageGroupRefFields {
  /** The folder that contains the files. Defaults to the storage group's log folder. */
  readonly folder?: string;
  readonly logs: LogSelection;
  /** The name or wildcard pattern to which the files were renamed earlier, if any. */
  readonly mask?: string;
}

export interface MoveLogFiles extends LogFileFields {
  readonly type: 'moveLogFiles';
  /** The folder that receives the files. */
  readonly destination: string;
  readonly copy?: boolean;
  /** The name or wildcard pattern that the files receive, such as `*.old`. Defaults to their original names. */
  readonly newMask?: string;
}
