import type { Command } from '#domain';
import type { ConsolePath } from '../../../src/app/play/coach/console-path-model.ts';

/** The functions through which a test controls the page. */
export interface ServerScreenApi {
  /** Opens a save, given as JSON, and shows a server's screen. */
  mount(save: string, node: string): void;
  unmount(): Promise<void>;
  submit(command: Command): void;
  /** Stops the clock, and advances the run to a time. */
  advanceTo(at: number): void;
  /** Returns the coach's path to a command in the page's language, or null if no console has one. */
  findPath(command: Command): ConsolePath | null;
  getMedal(): string;
  /** Returns the commands since the save was opened, including rejected ones. */
  listSubmittedCommands(): readonly Command[];
}

declare global {
  interface Window {
    serverScreen: Promise<ServerScreenApi>;
  }
}
