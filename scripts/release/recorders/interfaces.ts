import { interfaceListers } from '../../../test/released/public-interfaces.ts';
import { writeJsonFixture } from './recording.ts';

/** Records the names of the release's commands, routes and other public interfaces. */
export async function record(folder: string): Promise<void> {
  const interfaces: Record<string, unknown> = {};
  for (const [kind, list] of Object.entries(interfaceListers)) interfaces[kind] = await list();
  writeJsonFixture(folder, 'interfaces', interfaces);
}
