import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

export const findOnPath = (name: string): string | undefined =>
  (process.env['PATH'] ?? '')
    .split(delimiter)
    .map((folder) => join(folder, name))
    .find(existsSync);

/** Whether the soak run's journeys on other platforms were requested, and these programs are installed. */
export const canTestPlatform = (...programs: readonly string[]): boolean =>
  Boolean(process.env['OTHER_PLATFORMS']) && programs.every((name) => findOnPath(name) !== undefined);
