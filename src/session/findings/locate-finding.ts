import type { CauseKind, Command, FaultId, WeaknessId, World } from '#domain';
import {
  findDeviceByName,
  findGroupByName,
  findNetworkByName,
  findNodeByName,
  findPart,
  findResourceByName,
  getGenerationRules,
  groupState,
  listCauseComponents,
} from '#domain/selectors';
import { isRecord } from '#kernel';
import { type Problem, previewRepair } from '../repairs/problems.ts';
import type { Fact, Finding, Place } from './finding-types.ts';

/** The names that a finding or a fix refers to, the most specific first, and a command that acts on them. */
interface Subject {
  readonly names: readonly string[];
  readonly command: Command | null;
  readonly kind?: string;
}

/** The causes and weaknesses that are visible on the equipment, although they are named after a node. */
const PHYSICAL_KINDS: readonly string[] = [
  'powerLoss',
  'turnedOff',
  'singlePowerFeed',
  'cableUnplugged',
  'hardwareFailure',
  'singleFeed',
  'singlePath',
] satisfies readonly (CauseKind | WeaknessId)[];

const POWER_BUTTON_COMMANDS: readonly Command['type'][] = ['pressPowerButton', 'holdPowerButton'];

const listNames = (value: unknown): readonly string[] =>
  typeof value === 'string' ? [value] : isRecord(value) ? Object.values(value).flatMap(listNames) : [];

function getProblemSubject(world: World, problem: Problem): Subject {
  const command = previewRepair(world, problem, world).next().value?.command ?? null;
  if (problem.kind === 'fault') return { names: [problem.hit], command };
  return { names: [problem.subject], command, kind: problem.kind === 'weakness' ? problem.weakness : '' };
}

function getCauseSubject({ goal }: World, id: string | undefined): Subject {
  const cause = goal.incident?.causes.find((one) => one.id === id);
  return { names: cause ? listCauseComponents(cause) : [], command: null, kind: cause?.kind ?? '' };
}

function getFactSubject(world: World, fact: Fact): Subject {
  if (fact.kind === 'cause') return getCauseSubject(world, fact.cause);
  if (fact.kind === 'wiring') return { names: [fact.subject], command: null, kind: 'singlePath' };
  return 'subject' in fact || 'hit' in fact ? getProblemSubject(world, fact) : { names: [], command: null };
}

function getSubject(world: World, finding: Finding): Subject {
  const root = world.goal.incident?.causes.findLast((one) => one.role === 'root' && one.occurredAt !== null);
  if (finding.kind === 'waiting' || finding.kind === 'wrongDiagnosis')
    return getCauseSubject(world, root?.id);
  if (finding.kind === 'fact' && finding.part === undefined) return getFactSubject(world, finding.fact);
  if (finding.kind === 'failedTest' && finding.gaps?.[0]) return getFactSubject(world, finding.gaps[0]);
  if (finding.kind === 'failedTest')
    return { names: [world.entities.fault[finding.fault as FaultId]?.hit ?? ''], command: null };
  const named =
    finding.kind === 'lateRepair' ? finding.fault.data : 'part' in finding && finding.part?.params;
  return { names: listNames(named), command: null };
}

function findInRack(world: World, names: readonly string[], isPowerButton = false): Place | undefined {
  return names.flatMap((name): Place[] => {
    const device = findDeviceByName(world, name.split('/')[0] ?? '')?.id;
    const part = findPart(world, name) === undefined ? null : name;
    return device === undefined ? [] : [{ view: 'rack', device, part, isPowerButton }];
  })[0];
}

function findInConsole(world: World, names: readonly string[], command: Command | null): Place | undefined {
  if (world.cluster === null || getGenerationRules(world).isServerCore) return undefined;
  const findMember = (_: World, name: string) =>
    [findNodeByName(world, name)].find((one) => one?.clusterMember);
  // A group that is online shows nothing of a problem with its stores, backups or Web site.
  const isAboutGroup = command !== null && ('group' in command || 'resource' in command);
  const findGroup = (_: World, name: string) =>
    [findGroupByName(world, name)].find(
      (one) => one && (isAboutGroup || groupState(world, one) !== 'Online'),
    );
  const [object] = [findResourceByName, findGroup, findNetworkByName, findMember].flatMap((find) =>
    names.flatMap((name) => find(world, name) ?? []),
  );
  return object && { view: 'console', id: object.id };
}

function locate(world: World, subject: Subject): Place | null {
  const { command, kind = '' } = subject;
  // The node of an Exchange command is only where its console runs.
  const names = [...subject.names, ...listNames(command && 'server' in command ? command.server : command)];
  // A port or a part is named after its device, as in NODE1/psu1.
  const slots = names.filter((name) => name.includes('/'));
  const isHardware =
    PHYSICAL_KINDS.includes(kind) ||
    (command !== null && 'device' in command) ||
    findInRack(world, slots) !== undefined;
  const isPowerButton =
    command === null ? kind === 'turnedOff' : POWER_BUTTON_COMMANDS.includes(command.type);
  return (
    (isHardware ? undefined : findInConsole(world, names, command)) ??
    findInRack(world, names, isPowerButton) ??
    null
  );
}

/** Returns the equipment or cluster object that a finding concerns (F3). `world` is the state at its moment. */
export function locateFinding(world: World, finding: Finding): Place | null {
  const subject = getSubject(world, finding);
  const command = finding.action ?? finding.advice?.at(-1)?.command ?? subject.command;
  // A command names the port, and a fact only its device.
  const ports = listNames(command).filter((name) => name.startsWith(`${subject.names[0]}/`));
  return locate(world, { ...subject, names: [...ports, ...subject.names], command });
}

export const locateFact = (world: World, fact: Fact): Place | null =>
  locate(world, getFactSubject(world, fact));
