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

/** The pace at which one can still see what happens. */
const FASTER = '.top-pace [role=radio]:nth-of-type(3)';

/** What the coach says now: the next control on the way to the next step. */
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

/** Nothing can be done but to let time pass, which stands until somebody sets it going. */
function pointAtTime({ pacer, session }: Game, isBusy: boolean): Pointer {
  const pace = pacer.pace();
  // A failover is worth watching; an installation, or the time until something fails, is not.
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

/** A command whose way is not known control by control. */
const inWords = (command: Command): Pointer => ({
  what: describeCommand(command, translate),
  why: t('coach:why.words'),
  boxes: [],
  element: null,
  isVague: true,
});
