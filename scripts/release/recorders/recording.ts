/* The recorders run inside a checkout of a release (see `runRecorders`), so they can use only what it provides. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { InstructorClient } from '../../../test/support/class/instructor-client.ts';
import type { ServerProcess } from '../../../test/support/class/server-process.ts';

/** The class server that is being recorded, and the fixture folder. */
export interface Recording {
  readonly server: ServerProcess;
  readonly instructor: InstructorClient;
  readonly folder: string;
}

export function writeJsonFixture(folder: string, name: string, value: unknown): void {
  const file = join(folder, `${name}.json`);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify(value));
}

/** Gives autosaves, desk connections and the verifier time to finish. */
export const settle = (): Promise<void> => sleep(3000);
