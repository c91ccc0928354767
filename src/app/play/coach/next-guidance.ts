import { describeWeaknessFix } from '#content';
import { type Command, getRemedyCommands, listFixableWeaknesses, type World } from '#domain';
import { findNodeByName, isEnding, listInjectedFaults } from '#domain/selectors';
import { t, translate } from '#i18n';
import { listHandoverWeaknesses } from '#session';
import type { Game } from '../../game/game.ts';
import { getLocalizedLevelText } from '../../game/level-text.ts';
import { describeMissingParts } from '../../game/missing-parts.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import { pointAtFailover } from './failover-walkthrough.ts';
import {
  findUsableElement,
  type Guidance,
  keepVisibleBoxes,
  pointAtControl,
  textGuidance,
} from './guidance.ts';
import { getNextSolutionStep } from './next-step.ts';
import {
  pointAtBreaker,
  pointAtInstallation,
  pointAtLun,
  pointAtOrder,
  pointAtRemoval,
} from './point-at-repair.ts';
import { pointAtWait } from './point-at-wait.ts';
import { pointAtShell, pointInConsole } from './point-in-console.ts';
import { pointAtCable, pointAtPlug, pointAtPowerButton, type RoomGuidanceContext } from './point-in-room.ts';
import { getSoloGuidance } from './solo-guidance.ts';
import { describeTask } from './task-text.ts';

/** How much help the trainee has asked for, and in which language. */
export interface CoachPreferences {
  readonly language: string;
  /** Whether to name every click instead of summarizing each dialog box. */
  readonly showsClicks: boolean;
  /** The solo task for which the trainee has asked for guidance. */
  readonly guidedTask: string | null;
}

/** Returns the guidance for the trainee's next action. */
export function nextGuidance(game: Game, room: RoomHandle | null, preferences: CoachPreferences): Guidance {
  const guidance = keepVisibleBoxes(findGuidance(game, room, preferences));
  const { summary, fieldReason } = guidance;
  if (!preferences.showsClicks) return { ...guidance, ...summary };
  return fieldReason === undefined ? guidance : { ...guidance, why: fieldReason };
}

function findGuidance(game: Game, room: RoomHandle | null, preferences: CoachPreferences): Guidance {
  const { session, director } = game;
  const { world } = session.frame();
  const step = getNextSolutionStep(session);
  if (step.kind === 'ended') {
    const link = findUsableElement('.top-ended a');
    return link === null
      ? textGuidance(t('coach:ended'))
      : { ...pointAtControl(link), goal: t('coach:ended') };
  }
  const isIdle = step.kind === 'offPath' || (step.kind === 'wait' && step.pending === null);
  if (isIdle && isEnding(world)) return describeHandover({ session, room });
  if (isIdle && needsRepair(world)) return textGuidance(t('coach:noRecovery'));
  const view = director.current();
  const id = view?.id ?? '';
  const objective = getLocalizedLevelText(session.level, preferences.language, world)?.objectives[id];
  if (step.kind === 'wait') {
    // An objective that consists of watching can say what to look for.
    const watched =
      view?.progress.isAwaited && objective?.why !== undefined
        ? { goal: objective.title, why: objective.why }
        : {};
    return pointAtFailover(game) ?? { ...pointAtWait(game, step.pending), ...watched };
  }
  const solo = view && getSoloGuidance(view, objective);
  if (solo && solo.soloTask !== preferences.guidedTask) return solo;
  if (step.kind === 'offPath') {
    const [missing] = view === null ? [] : describeMissingParts(game, view);
    return {
      ...textGuidance(t('coach:offPath')),
      goal: objective?.title ?? id,
      ...(missing && { why: missing }),
    };
  }
  // The reason for a solo task has been given already, and a correction does not serve the objective.
  const hasOwnReason = view?.isSolo || view?.steps.some((one) => one.solo) || step.isCorrection;
  const reason = objective?.why === undefined || hasOwnReason ? {} : { why: objective.why };
  const { how, ...task } = describeTask(world, step.clearsPortFor ?? step.command);
  const pointer = pointAtCommand({ session, room }, step.command);
  const fallback: Guidance = how === undefined ? { ...textGuidance(''), isVague: true } : textGuidance(how);
  const correction = step.clearsPortFor && { goal: t('coach:wrongCable', { goal: task.goal }) };
  return { ...task, ...reason, ...correction, ...(pointer ?? fallback) };
}

/** The reference solution has no step for an instructor's fault from which the cluster cannot recover. */
const needsRepair = (world: World): boolean =>
  listInjectedFaults(world).length > 0 &&
  Object.values(world.ledger.open).some(({ kind }) => kind === 'diagnosis');

/** No fault follows in the wrap-up, so waiting would only use up the time for repairs. */
function describeHandover(context: RoomGuidanceContext): Guidance {
  const { world } = context.session.frame();
  const [first] = listHandoverWeaknesses(context.session);
  if (first === undefined) return { ...textGuidance(t('coach:wrapUp')), goal: t('debrief:handover.title') };
  const fix = describeWeaknessFix(first, translate);
  const fixable = listFixableWeaknesses(world).find(
    ({ weakness, subject }) => weakness === first.weakness && subject === first.subject,
  );
  const [remedy] = fixable === undefined ? [] : getRemedyCommands(world, fixable);
  // The texts of the consoles are loaded only for a level whose solution uses them.
  const isCabling = remedy?.type === 'connectCable' || remedy?.type === 'disconnectCable';
  const pointer = isCabling ? pointAtCommand(context, remedy) : null;
  return pointer === null
    ? { ...textGuidance(fix), goal: t('debrief:handover.title') }
    : { ...pointer, goal: fix };
}

function pointAtCommand(context: RoomGuidanceContext, command: Command): Guidance | null {
  const { world } = context.session.frame();
  switch (command.type) {
    case 'connectCable':
      return pointAtCable(context, command);
    case 'disconnectCable':
      return pointAtPlug(context, command.port);
    case 'pressPowerButton':
      return pointAtPowerButton(context, command.device, 'press');
    case 'holdPowerButton':
      return pointAtPowerButton(context, command.device, 'hold');
    case 'removePart':
      return pointAtRemoval(context, command);
    case 'installPart':
      return pointAtInstallation(context, command);
    case 'resetBreaker':
      return pointAtBreaker(context, command);
    case 'enableArrayDisk':
      return pointAtLun(context, command);
    case 'orderPart':
      return pointAtOrder(command);
    case 'shutDownComputer': {
      const node = findNodeByName(world, command.node);
      const device = node && world.entities.device[node.device];
      return device ? pointAtPowerButton(context, device.name, 'press') : null;
    }
    default:
      return pointAtShell(world, command) ?? pointInConsole(world, command);
  }
}
