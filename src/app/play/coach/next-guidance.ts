import { describeProblem } from '#content';
import type { Command } from '#domain';
import { t, translate } from '#i18n';
import { canPlanHelp, type NextStep, type Retreat } from '#session';
import type { Game } from '../../game/game.ts';
import { getAdvisor } from '../../game/help/advisor.ts';
import { getToolStore } from '../../game/help/tools.ts';
import { getLocalizedLevelText } from '../../game/level-text.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import { describeAction, describeTask } from './directions.ts';
import { pointAtFailover } from './failover-walkthrough.ts';
import { findPlace, isConsole, needsHiddenPanel } from './find-place.ts';
import {
  findElementByName,
  findUsableElement,
  type Guidance,
  keepVisibleBoxes,
  pointAtControl,
  textGuidance,
} from './guidance.ts';
import { pointAtWait } from './point-at-wait.ts';
import { pointAtShell, pointInConsole } from './point-in-console.ts';
import { findRoomControl } from './room-controls.ts';
import { getSoloGuidance } from './solo-guidance.ts';

/** How much help the trainee has asked for, and in which language. */
export interface CoachPreferences {
  readonly language: string;
  /** Whether to name every click instead of summarizing each dialog box. */
  readonly showsClicks: boolean;
  /** The solo task for which the trainee has asked for guidance. */
  readonly guidedTask: string | null;
  /** Whether the simple diagram stands in for the cluster view. */
  readonly isSimple?: boolean;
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
  const step = getAdvisor(game).get();
  if (step?.kind === 'none') {
    const link = findUsableElement('.top-ended a');
    return link === null
      ? textGuidance(t('coach:ended'))
      : { ...pointAtControl(link), goal: t('coach:ended') };
  }
  if (step?.kind === 'undo' || step?.kind === 'restart')
    return canPlanHelp(session) ? pointAtRetreat(step) : textGuidance(t('coach:offPath'));
  const view = director.current();
  const objective = view
    ? getLocalizedLevelText(session.level, preferences.language, world)?.objectives[view.id]
    : undefined;
  if (step?.kind === 'wait') {
    // An objective that consists of watching can say what to look for.
    const watched =
      view?.progress.isAwaited && objective?.why !== undefined && step.until === null
        ? { goal: objective.title, why: objective.why }
        : {};
    return pointAtFailover(game, preferences.isSimple) ?? { ...pointAtWait(game, step.until), ...watched };
  }
  // The trainee's own damage comes before a task that is theirs to try, but a colleague's mistake is such a task.
  const isRepair = step?.purpose.kind === 'repair' && view?.colleague?.state !== 'flawed';
  const solo = view && !isRepair && getSoloGuidance(view, objective);
  if (solo && solo.soloTask !== preferences.guidedTask) return solo;
  if (step === null)
    return (
      pointAtFailover(game, preferences.isSimple) ?? {
        ...textGuidance(t('hints:looking')),
        isVague: true,
      }
    );
  if (step.purpose.kind === 'close')
    return { ...textGuidance(t('coach:wrapUp')), goal: t('debrief:handover.title') };
  // The reason for a solo task has been given already, and a repair has a reason of its own.
  const hasOwnReason =
    view?.isSolo || view?.steps.some((one) => one.solo) || step.purpose.kind !== 'solution';
  const reason = objective?.why === undefined || hasOwnReason ? {} : { why: objective.why };
  return { ...describeGoal(game, step), ...reason, ...pointAtAction(game, room, step.command) };
}

/** The banner above the room gives the reason, and has the button. */
function pointAtRetreat({ kind }: Retreat): Guidance {
  const button = findUsableElement('.setback .retreat-button');
  const text =
    kind === 'restart'
      ? textGuidance(t('hints:retreat.restart'))
      : { ...textGuidance(''), isVague: true as const };
  return { ...(button === null ? text : pointAtControl(button)), goal: t('hints:retreat.goal') };
}

function describeGoal({ session }: Game, step: Extract<NextStep, { readonly kind: 'act' }>) {
  const { world } = session.frame();
  const { goal, why } = describeTask(world, step.command);
  // The texts for a part already say why it must be replaced, which can be its size.
  const isAboutPart = step.command.type === 'removePart' || step.command.type === 'installPart';
  const reason =
    step.purpose.kind === 'repair' && !isAboutPart ? describeProblem(step.purpose.problem, translate) : why;
  return { goal, ...(reason !== undefined && { why: reason }) };
}

/** Points at the next control for a command. Where it finds none, it gives the directions as text. */
function pointAtAction(game: Game, room: RoomHandle | null, command: Command): Guidance {
  const { session } = game;
  const { world } = session.frame();
  if (needsHiddenPanel(world, command)) return textGuidance(t('hints:showAll'));
  const tools = getToolStore(game).get();
  const place = findPlace(world, command, tools);
  const close =
    place !== null &&
    isConsole(place) &&
    findElementByName(document, 'dialog:modal button', t('app:shell.close'));
  if (close) return pointAtControl(close);
  const pointer =
    findRoomControl(command)?.point({ session, room }, command) ??
    (place === 'command-prompt'
      ? null
      : (place === 'powershell' ? pointAtShell : pointInConsole)(world, command));
  if (pointer !== null) return pointer;
  const { how, values, isHighlighted } = describeAction(world, command, tools);
  const text = { ...textGuidance(how), values: values.map((one) => ({ ...one, isCurrent: false })) };
  // The control of a highlighted command can be a moment away.
  return isHighlighted ? { ...text, isVague: true } : text;
}
