import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import SonicBoom from 'sonic-boom';

const STANDARD_ERROR = 2;
/** While the output is paused, further entries are dropped once this many characters are waiting. */
const MAX_WAITING = 16 * 2 ** 20;
const FLUSH_TIMEOUT_MS = 1000;

export interface ServerLog {
  write(text: string): void;
  /** Waits briefly for the remaining entries to be written. */
  close(): Promise<void>;
}

/** A Windows console would show these characters in its own code page. */
const escapeNonAscii = (text: string): string =>
  text.replace(/[\u0080-\uffff]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);

/**
 * Writes to standard error in the background. `process.stderr` would stop the whole server while its terminal is
 * paused, as it is when someone selects text in a Windows console.
 */
export function createServerLog(): ServerLog {
  const stream = new SonicBoom({ fd: STANDARD_ERROR, maxLength: MAX_WAITING });
  let isOpen = true;
  // A closed pipe or a full disk must not stop a class.
  stream.on('error', () => {});
  const isWindowsConsole = process.platform === 'win32' && process.stderr.isTTY;
  return {
    write(text) {
      if (isOpen) stream.write(isWindowsConsole ? escapeNonAscii(text) : text);
    },
    async close() {
      isOpen = false;
      const closed = once(stream, 'close').catch(() => {});
      stream.end();
      await Promise.race([closed, sleep(FLUSH_TIMEOUT_MS)]);
    },
  };
}
