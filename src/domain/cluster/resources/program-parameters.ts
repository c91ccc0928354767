/** Private properties of the File Share, Print Spooler and generic resource types. */
export interface ProgramParameters {
  /** File Share: the share name and the shared folder. */
  readonly shareName?: string;
  readonly sharePath?: string;
  /** File Share: the comment that clients see. */
  readonly remark?: string;
  /** File Share: the concurrent user limit. Absent or null means unlimited. */
  readonly maxUsers?: number | null;
  /** Generic Application: the command to run and its working directory. */
  readonly commandLine?: string;
  readonly currentDirectory?: string;
  readonly interactWithDesktop?: boolean;
  /** Generic Application and Generic Service: use the Network Name dependency as the computer name. */
  readonly useNetworkName?: boolean;
  /** Generic Service: the Windows service name and its startup arguments. */
  readonly serviceName?: string;
  readonly startupParameters?: string;
  /** Generic Script: the script file. */
  readonly scriptFilePath?: string;
  /** Print Spooler: the spool folder, and how long to wait for jobs to finish before going offline. */
  readonly spoolDirectory?: string;
  readonly jobCompletionTimeoutS?: number;
}
