import type { Command } from '#domain';
import { minutes, ms } from '#kernel';
import type { Session } from '#session';
import { sessionBeforeCommand } from './session-fixtures.ts';

export const SYSTEM_ATTENDANT = 'EVS1 System Attendant';

/** Returns a run just before the System Attendant is created, with the data disk resource deleted. */
export function sessionWithoutDataDisk(): Session {
  const session = sessionBeforeCommand(
    (command) => command.type === 'createResource' && command.resource === SYSTEM_ATTENDANT,
  );
  const submitAndWait = (command: Command) => {
    const result = session.submit(command);
    if (!result.ok) throw new Error(`${command.type}: ${result.reason}`);
    session.advanceTo(ms(session.frame().world.now + minutes(1)));
  };
  submitAndWait({ type: 'offlineResource', resource: 'Disk S:' });
  submitAndWait({ type: 'deleteResource', resource: 'Disk S:' });
  return session;
}

/** No shared disk has a signature yet. */
export const sessionWithBlankDisks = () => sessionBeforeCommand(({ type }) => type === 'initialiseDisk');

/** MSDTC is offline. On NODE2, two Windows components are missing and the Cluster service is stopped. */
export function sessionBeforeExchangeSetup(): Session {
  const session = sessionBeforeCommand(({ type }) => type === 'installExchange');
  for (const command of [
    { type: 'offlineResource', resource: 'MSDTC' },
    { type: 'stopClusterService', node: 'NODE2' },
  ] as const) {
    const result = session.submit(command);
    if (!result.ok) throw new Error(`${command.type}: ${result.reason}`);
    session.advanceTo(ms(session.frame().world.now + minutes(3)));
  }
  return session;
}
