import type { Command } from '#domain';

/** What an action does. */
export interface Task {
  /** The commands that the engine must accept. They are submitted in order, unless there is a script. */
  readonly commands: readonly Command[];
  /**
   * The PowerShell for work whose steps must wait for each other. The cmdlets already know those steps, so the
   * console runs them. Null if PowerShell cannot quote one of the values.
   */
  readonly script?: string | null;
  /** The servers that the workstation must reach. A script runs on the first, or else on the connected node. */
  readonly nodes?: readonly string[];
}

export const toTask = (...commands: readonly Command[]): Task => ({ commands });
