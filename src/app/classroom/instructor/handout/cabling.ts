import type { HandoutLevel } from '#api';
import type { CompiledScriptStep } from '#levels';
import { type Cabling, type Link, toEnd } from '#report';
import { getSetupWithSolutionHardware } from '../../../play/briefing/target-setup.ts';
import { isTroubleshootingLab, listFixedCommands, listSetupSteps, listTargetSteps } from './lab-scripts.ts';

/** Returns the cables that are connected after the steps have run. */
function listLinksAfter({ setup }: HandoutLevel, steps: readonly CompiledScriptStep[]): readonly Link[] {
  let cables = [...setup.cables];
  const isAt = (port: string) => (cable: (typeof cables)[number]) => cable.from === port || cable.to === port;
  for (const command of listFixedCommands(steps)) {
    if (command.type === 'disconnectCable') cables = cables.filter((cable) => !isAt(command.port)(cable));
    // A step that uses an occupied port restores a cable that a fault removed.
    else if (
      command.type === 'connectCable' &&
      ![command.from, command.to].some((port) => cables.some(isAt(port)))
    )
      cables.push(command);
  }
  return cables.map(({ cableKind, from, to }) => ({
    kind: cableKind,
    ends: [toEnd(from), toEnd(to)],
    isPlanned: false,
  }));
}

const devicePairOf = ({ ends }: Link): string =>
  ends
    .map(({ device }) => device)
    .sort()
    .join();

/** Reduces data cables to one link for each pair of devices, which hides ports and missing redundancy. */
function toDeviceLinks(links: readonly Link[], isPlanned: boolean): readonly Link[] {
  const pairs = new Map(
    links.filter(({ kind }) => kind !== 'power').map((link) => [devicePairOf(link), link]),
  );
  return [...pairs]
    .sort(([a], [b]) => a.localeCompare(b))
    .map(([, { kind, ends }]) => ({
      kind,
      ends: [
        { ...ends[0], port: '' },
        { ...ends[1], port: '' },
      ],
      isPlanned,
    }));
}

/** Whether the solution moves a cable to a device that was already in use, which means that it corrects a mistake. */
function correctsCabling(start: readonly Link[], solved: readonly Link[]): boolean {
  const inUse = new Set(start.flatMap(({ kind, ends }) => ends.map(({ device }) => `${kind} ${device}`)));
  const listPeers = (links: readonly Link[]) =>
    links.flatMap(({ kind, ends: [a, b] }): readonly (readonly [string, string])[] => [
      [`${a.device}/${a.port}`, `${kind} ${b.device}`],
      [`${b.device}/${b.port}`, `${kind} ${a.device}`],
    ]);
  const before = new Map(listPeers(start));
  return listPeers(solved).some(([port, peer]) => (before.get(port) ?? peer) !== peer && inUse.has(peer));
}

/**
 * Returns the cabling for a handout. Instructors see the solved lab. Trainees see the starting state and the
 * connections that the briefing also shows, or if that would reveal a problem, only the design.
 */
export function getCabling(level: HandoutLevel, isForInstructor: boolean): Cabling {
  const devicesAfter = (reference: readonly CompiledScriptStep[]) =>
    getSetupWithSolutionHardware({ setup: level.setup, past: null, reference }).devices;
  const start = listLinksAfter(level, listSetupSteps(level));
  const solved = listLinksAfter(level, listTargetSteps(level));
  const hidesProblem = isTroubleshootingLab(level) || correctsCabling(start, solved);
  const view = isForInstructor ? 'solved' : hidesProblem ? 'design' : 'start';
  const installed = new Set(devicesAfter(listSetupSteps(level)).map(({ name }) => name));
  const devices = devicesAfter(listTargetSteps(level)).map((device) => ({
    ...device,
    name: device.name.toUpperCase(),
    isPlanned: view === 'start' && !installed.has(device.name),
  }));
  if (view !== 'start')
    return { view, devices, links: view === 'solved' ? solved : toDeviceLinks(solved, false) };
  const connected = new Set(start.map(devicePairOf));
  const planned = toDeviceLinks(solved, true).filter((link) => !connected.has(devicePairOf(link)));
  return { view, devices, links: [...start, ...planned] };
}
