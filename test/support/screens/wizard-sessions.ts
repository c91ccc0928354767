import type { Command } from '#domain';
import { minutes, ms } from '#kernel';
import type { Session } from '#session';
import { createSession } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { sessionBeforeCommand } from './session-fixtures.ts';

const SYSTEM_ATTENDANT = 'EVS1 System Attendant';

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
  return submitInOrder(
    sessionBeforeCommand(({ type }) => type === 'installExchange'),
    [
      { type: 'offlineResource', resource: 'MSDTC' },
      { type: 'stopClusterService', node: 'NODE2' },
    ],
  );
}

const PASSWORD = 'Heart-8eat';

export function submitInOrder(session: Session, commands: readonly Command[]): Session {
  for (const command of commands) {
    const result = session.submit(command);
    if (!result.ok) throw new Error(`${command.type}: ${result.reason}`);
    const wait = command.type === 'removeExchange' ? 15 : 3;
    session.advanceTo(ms(session.frame().world.now + minutes(wait)));
  }
  return session;
}

/**
 * Returns commands that create an account with no Exchange role, run `first`, and log the account on to the
 * node.
 */
export const logOn = (node: string, name: string, first: readonly Command[] = []): readonly Command[] => [
  {
    type: 'createUser',
    name,
    displayName: name,
    password: PASSWORD,
    passwordNeverExpires: true,
    mustChangePassword: false,
  },
  ...first,
  { type: 'logOff', node },
  { type: 'logOn', node, account: name, password: PASSWORD },
];

/**
 * Returns level 11 with all three virtual servers offline on NODE1, the only node that still has Exchange.
 * NODE3 is evicted and has a standard user logged on. The user on NODE2 is only a local administrator.
 */
export function oneExchangeLeft(): Session {
  const session = createSession({ level: getBuiltInLevel('11-the-last-one-out'), seed: 7 });
  session.advanceTo(ms(minutes(1)));
  const groups = ['EVS1', 'EVS2', 'EVS3'];
  return submitInOrder(session, [
    ...groups.map((group) => ({ type: 'offlineGroup', group }) as const),
    ...groups.slice(1).map((group) => ({ type: 'moveGroup', group, to: 'NODE1' }) as const),
    { type: 'stopClusterService', node: 'NODE3' },
    { type: 'evictNode', node: 'NODE3' },
    ...['NODE4', 'NODE3', 'NODE2'].map((node) => ({ type: 'removeExchange', node }) as const),
    ...logOn('NODE3', 'eva'),
    ...logOn('NODE2', 'bob', [
      { type: 'addToGroup', group: 'Administrators', account: 'bob', node: 'NODE2' },
    ]),
  ]);
}
