import type { Command } from '#domain';

/** The functions through which a test controls the page. */
export interface ServerScreenApi {
  /** Opens a save, given as JSON, and shows a server's screen. */
  mount(save: string, node: string): void;
  unmount(): Promise<void>;
  submit(command: Command): void;
  /** Returns the commands since the save was opened, including rejected ones. */
  listSubmittedCommands(): readonly Command[];
}

declare global {
  interface Window {
    serverScreen: Promise<ServerScreenApi>;
  }
}
