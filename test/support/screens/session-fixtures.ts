import type { Command, DomainEvent, PortId } from '#domain';
import { hours, minutes, ms } from '#kernel';
import { createSession, runScript, type SaveFile, type Session } from '#session';
import { getBuiltInLevel, getFirstLevel } from '../../levels/support.ts';

const SEED = 7;

let cachedReference: Session | null = null;

/** Returns the cached reference run of level 01, from which other states are derived. */
function reference(): Session {
  if (cachedReference !== null) return cachedReference;
  const level = getFirstLevel();
  const session = createSession({ level, seed: SEED });
  runScript(session, level.reference, level.horizonMs);
  cachedReference = session;
  return session;
}

/** Plays the level 01 reference solution and stops just before the first matching command. */
export function sessionBeforeCommand(matches: (command: Command) => boolean): Session {
  const session = createSession({ level: getFirstLevel(), seed: SEED });
  for (const { at, command, actor } of reference().log()) {
    session.advanceTo(at);
    if (matches(command)) return session;
    session.submit(command, actor);
  }
  throw new Error('The reference solution has no matching command');
}

/**
 * Like `sessionBeforeCommand`, but also starts NODE2, which the reference solution does not need until later.
 */
export function twoServerSessionBeforeCommand(matches: (command: Command) => boolean): Session {
  const session = sessionBeforeCommand(matches);
  session.submit({ type: 'pressPowerButton', device: 'NODE2' });
  session.advanceTo(ms(session.frame().world.now + minutes(5)));
  return session;
}

/** Level 08 just before the second server joins the domain (L-46). */
export function sessionBeforeDomainJoin(): Session {
  const level = getBuiltInLevel('08-before-the-cluster');
  const { reference: script } = level;
  const joinIndex = script.findIndex(({ command }) => command.type === 'joinDomain');
  const session = createSession({ level, seed: SEED });
  runScript(session, script.slice(0, joinIndex), hours(1));
  return session;
}

/** Level 19 one minute after EVS1 is taken offline, which shows the effect on each client type. */
export function clientAccessOutageSession(): Session {
  const level = getBuiltInLevel('19-four-ways-in');
  const session = createSession({ level, seed: SEED });
  session.advanceTo(ms(minutes(2)));
  session.submit({ type: 'offlineResource', resource: 'EVS1 System Attendant' });
  session.advanceTo(ms(minutes(3)));
  return session;
}

/** Level 20 with IP addresses on both front-end servers but no NLB cluster. */
export function frontEndSession(): Session {
  const level = getBuiltInLevel('20-glass-doors');
  const session = createSession({ level, seed: SEED });
  runScript(session, level.reference.slice(0, 1), minutes(2));
  return session;
}

/** Level 11 with its empty virtual server offline, ready to be removed (E-69). */
export function sessionBeforeEvsRemoval(): Session {
  const level = getBuiltInLevel('11-the-last-one-out');
  const { reference: script } = level;
  const removalIndex = script.findIndex(({ command }) => command.type === 'removeVirtualServer');
  const session = createSession({ level, seed: SEED });
  runScript(session, script.slice(0, removalIndex), minutes(5));
  return session;
}

/** The start of level 24, where the nodes and virtual server run Exchange 2000 (E-77). */
export function exchange2000Session(): Session {
  const session = createSession({ level: getBuiltInLevel('24-one-node-at-a-time'), seed: SEED });
  session.advanceTo(ms(minutes(1)));
  return session;
}

/** The start of level 12, where one of the two virtual servers is full. */
export function fullEvsSession(): Session {
  const level = getBuiltInLevel('12-room-for-everyone');
  const session = createSession({ level, seed: SEED });
  session.advanceTo(ms(minutes(1)));
  return session;
}

/**
 * Level 09 with NODE1 running and connected to an iSCSI array through an additional network adapter (T-18).
 */
export function iscsiArraySession(): Session {
  const session = createSession({ level: getBuiltInLevel('09-from-the-catalogue'), seed: SEED });
  const plug = (cableKind: 'power' | 'lan', from: PortId, to: PortId): Command => ({
    type: 'connectCable',
    cableKind,
    from,
    to,
  });
  for (const command of [
    { type: 'fitCard', device: 'NODE1', slot: 1, card: 'network' },
    { type: 'placeDevice', model: 'storage-array-iscsi', name: 'ARRAY1', rack: 'A', unit: 5 },
    plug('power', 'PDU-A/out1', 'NODE1/psu1'),
    plug('power', 'PDU-A/out2', 'ARRAY1/psu1'),
    plug('lan', 'NODE1/nic2', 'LAN-SW1/4'),
    plug('lan', 'ARRAY1/a0', 'LAN-SW1/5'),
    { type: 'pressPowerButton', device: 'ARRAY1' },
    { type: 'pressPowerButton', device: 'NODE1' },
  ] as const satisfies readonly Command[])
    session.submit(command);
  session.advanceTo(ms(minutes(5)));
  const defaults = { gateway: '', dns: [], registerInDns: false, netbios: false };
  const connection = { name: 'iSCSI', address: '192.168.130.1', mask: '255.255.255.0', ...defaults };
  session.submit({ type: 'configureConnection', node: 'NODE1', adapter: 'nic2', ...connection });
  return session;
}

/**
 * Level 10 with Windows Setup waiting on both servers, or running on NODE1 for `installingForMs` (L-1 to
 * L-4).
 */
export function windowsSetupSession(installingForMs?: number): Session {
  const level = getBuiltInLevel('10-first-installation');
  const session = createSession({ level, seed: SEED });
  const { reference: script } = level;
  runScript(session, script.slice(0, installingForMs === undefined ? 2 : 3), minutes(1));
  if (installingForMs !== undefined) session.advanceTo(ms(session.frame().world.now + installingForMs));
  return session;
}

/**
 * Forks the level 01 reference run `afterMs` after the first event of this type. A negative value forks
 * before it.
 */
export function sessionNearEvent(type: DomainEvent['type'], afterMs: number): Session {
  const session = reference();
  const event = session.frame().world.events.find((one) => one.type === type);
  if (event === undefined) throw new Error(`The reference run has no ${type} event`);
  return session.fork(ms(event.at + afterMs));
}

/** The completed cluster with a Generic Service resource that has a registry checkpoint. */
export function genericServiceSession(): Session {
  const session = sessionNearEvent('fault.struck', -1000);
  const key = 'Software\\Vendor\\Archive';
  const resource = 'Mail Archive';
  const rest = { separateMonitor: false, possibleOwners: [], dependsOn: [] };
  const parameters = { serviceName: 'MailArchive' };
  for (const command of [
    { type: 'setRegistryValue', node: 'NODE1', key, name: 'Port', valueType: 'REG_SZ', data: '8080' },
    {
      type: 'createResource',
      resource,
      description: '',
      resourceType: 'Generic Service',
      group: 'EVS1',
      ...rest,
      parameters,
    },
    { type: 'addRegistryCheckpoint', resource, key },
  ] as const) {
    const result = session.submit(command);
    if (!result.ok) throw new Error(`${command.type}: ${result.reason}`);
  }
  return session;
}

/** The active node loses power while the other node is off, causing a total outage and support calls. */
export function outageSession(): Session {
  const session = sessionNearEvent('fault.struck', -1000);
  session.submit({ type: 'holdPowerButton', device: 'NODE2' });
  session.advanceTo(ms(session.frame().world.now + minutes(12)));
  return session;
}

/** The completed reference run, which earns a medal. */
export function wonSession(): Session {
  return reference();
}

/** Plays a level's reference solution until two seconds before completion. */
export function almostWonSession(levelId: string): Session {
  const level = getBuiltInLevel(levelId);
  const session = createSession({ level, seed: SEED });
  runScript(session, level.reference, level.horizonMs);
  const { world } = session.frame();
  if (world.goal.outcome !== 'won') throw new Error(`The reference solution does not complete ${levelId}`);
  return session.fork(ms(world.now - 2000));
}

/** A run that reached the time limit without any commands. */
export function lostSession(): Session {
  const session = createSession({ level: getFirstLevel(), seed: SEED });
  session.advanceTo(ms(hours(8)));
  return session;
}

/** Returns the contents of the session's exported save file. */
export function saveFileFor(session: Session): SaveFile {
  return session.save();
}

/** Level 18 just before its reference solution first issues a command of this type. */
export function recoverySessionBeforeCommand(type: Command['type']): Session {
  const level = getBuiltInLevel('18-back-from-the-floppy');
  const completed = createSession({ level, seed: SEED });
  runScript(completed, level.reference, level.horizonMs);
  const session = createSession({ level, seed: SEED });
  for (const { at, command, actor } of completed.log()) {
    session.advanceTo(at);
    if (command.type === type) return session;
    session.submit(command, actor);
  }
  throw new Error(`The reference solution has no ${type} command`);
}

/** Runs the commands on the four-node cluster, advancing three minutes after each. */
function fourNodesAfter(commands: readonly Command[]): Session {
  const session = createSession({ level: getBuiltInLevel('07-three-and-one'), seed: SEED });
  for (const command of commands) {
    const result = session.submit(command);
    if (!result.ok) throw new Error(`${command.type}: ${result.reason}`);
    session.advanceTo(ms(session.frame().world.now + minutes(3)));
  }
  return session;
}

const evictionCommands = (node: string): readonly Command[] => [
  { type: 'stopClusterService', node },
  { type: 'evictNode', node },
];

/** The four-node cluster after three nodes are evicted. */
export const singleNodeSession = () => fourNodesAfter(['NODE4', 'NODE3', 'NODE2'].flatMap(evictionCommands));

/**
 * Only NODE1 is healthy. NODE2 is evicted and has no storage path, the Cluster service on NODE3 is stopped,
 * and NODE4 is off.
 */
export const degradedClusterSession = () =>
  fourNodesAfter([
    ...evictionCommands('NODE2'),
    { type: 'disconnectCable', port: 'NODE2/hba1' },
    { type: 'disconnectCable', port: 'NODE2/hba2' },
    { type: 'stopClusterService', node: 'NODE3' },
    { type: 'shutDownComputer', node: 'NODE4' },
  ]);
