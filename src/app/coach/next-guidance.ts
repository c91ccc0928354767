import { describeCommand } from '#content';
import type { Command } from '#domain';
import { countAllAffectedUsers } from '#domain/selectors';
import { t, translate } from '#i18n';
import type { Game } from '../game/game.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import { pointAtFailover } from './failover-walkthrough.ts';
import { type Guidance, isElementInteractive, pointAtControl, statusGuidance } from './guidance.ts';
import { getNextSolutionStep } from './next-step.ts';
import { pointInConsole } from './point-in-console.ts';
import { pointAtCable, pointAtPowerButton } from './point-in-room.ts';

/** The selector of the button for the fastest speed at which a failover can still be followed. */
const FASTER = '.top-pace [role=radio]:nth-of-type(4)';

/** Returns the guidance for the trainee's next action. */
export function nextGuidance(game: Game, room: RoomHandle | null): Guidance {
  const step = getNextSolutionStep(game.session);
  if (step.kind === 'ended')
    return pointAtSelector('.top-ended a', t('coach:why.ended')) ?? statusGuidance('ended');
  if (step.kind === 'wait') return pointAtFailover(game) ?? pointAtTime(game, step.isBusy);
  return pointAtCommand({ session: game.session, room }, step.command) ?? textOnlyGuidance(step.command);
}

function pointAtCommand(context: Parameters<typeof pointAtCable>[0], command: Command): Guidance | null {
  if (command.type === 'connectCable') return pointAtCable(context, command);
  if (command.type === 'pressPowerButton') return pointAtPowerButton(context, command);
  return pointInConsole(context.session.frame().world, command);
}

/** Points at the speed controls when the trainee only needs to wait. */
function pointAtTime({ pacer, session }: Game, isBusy: boolean): Guidance {
  const pace = pacer.pace();
  // Skip installations and idle time, but let the trainee watch a failover.
  if (pace !== 'paused' && countAllAffectedUsers(session.frame().world) === 0)
    return (
      pointAtSelector('.top-next', t(isBusy ? 'coach:why.ahead' : 'coach:why.quiet')) ??
      statusGuidance('busy')
    );
  if (pace === 1) return pointAtSelector(FASTER, t('coach:why.faster')) ?? statusGuidance('watch');
  if (pace !== 'paused') return statusGuidance('watch');
  const why = t(isBusy ? 'coach:why.skip' : 'coach:why.run');
  return pointAtSelector(isBusy ? '.top-next' : FASTER, why) ?? statusGuidance('watch');
}

function pointAtSelector(selector: string, why: string): Guidance | null {
  const element = document.querySelector<HTMLElement>(selector);
  if (element === null || !isElementInteractive(element)) return null;
  return pointAtControl(element, why);
}

/** Describes a command for which no control can be highlighted. */
const textOnlyGuidance = (command: Command): Guidance => ({
  what: describeCommand(command, translate),
  why: t('coach:why.words'),
  boxes: [],
  element: null,
  isVague: true,
});
