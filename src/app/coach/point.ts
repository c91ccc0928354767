import { describeCommand } from '#content';
import type { Command } from '#domain';
import { usersWithoutMail } from '#domain/selectors';
import { t, translate } from '#i18n';
import type { Game } from '../game/game.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import { nextStep } from './next-step.ts';
import { pointInConsole } from './point-in-console.ts';
import { pointAtCable, pointAtPower } from './point-in-room.ts';
import { isUsable, type Pointer, pressed, silent } from './pointer.ts';

/** The button for the fastest speed at which a failover can still be followed. */
const FASTER = '.top-pace [role=radio]:nth-of-type(3)';

/** Returns the guidance for the trainee's next action. */
export function pointAtNext(game: Game, room: RoomHandle | null): Pointer {
  const step = nextStep(game.session);
  if (step.kind === 'ended') return pressOf('.top-ended a', t('coach:why.ended')) ?? silent('ended');
  if (step.kind === 'wait') return pointAtTime(game, step.isBusy);
  return pointAtCommand({ session: game.session, room }, step.command) ?? inWords(step.command);
}

function pointAtCommand(seen: Parameters<typeof pointAtCable>[0], command: Command): Pointer | null {
  if (command.type === 'connectCable') return pointAtCable(seen, command);
  if (command.type === 'pressPowerButton') return pointAtPower(seen, command);
  return pointInConsole(seen.session.frame().world, command);
}

/** Points at the speed controls when the trainee only needs to wait. */
function pointAtTime({ pacer, session }: Game, isBusy: boolean): Pointer {
  const pace = pacer.pace();
  // Skip installations and idle time, but let the trainee watch a failover.
  if (pace !== 'paused' && usersWithoutMail(session.frame().world) === 0)
    return pressOf('.top-next', t(isBusy ? 'coach:why.ahead' : 'coach:why.quiet')) ?? silent('busy');
  if (pace === 1) return pressOf(FASTER, t('coach:why.faster')) ?? silent('watch');
  if (pace !== 'paused') return silent(isBusy ? 'busy' : 'watch');
  const why = t(isBusy ? 'coach:why.skip' : 'coach:why.run');
  return pressOf(isBusy ? '.top-next' : FASTER, why) ?? silent('watch');
}

function pressOf(selector: string, why: string): Pointer | null {
  const element = document.querySelector<HTMLElement>(selector);
  if (element === null || !isUsable(element)) return null;
  return pressed(element, why);
}

/** Describes a command for which no control can be highlighted. */
const inWords = (command: Command): Pointer => ({
  what: describeCommand(command, translate),
  why: t('coach:why.words'),
  boxes: [],
  element: null,
  isVague: true,
});
