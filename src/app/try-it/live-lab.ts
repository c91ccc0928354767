import { describeReason } from '#content';
import { type Command, mayGive } from '#domain';
import { translate } from '#i18n';
import type { Lab } from '#scenarios';
import { stageOf } from '#session';
import { notify } from '../rack-room/notices.ts';
import type { Trial } from './enter-trial.ts';

/**
 * Lets scenario steps run in the sandbox's game. Commands are issued as the trainee where permitted, and
 * rejections are shown as notifications.
 */
export function liveLab({ game, lab }: Trial): Lab {
  const stage = stageOf(game.session, ({ type }) => (mayGive('trainee:1', type) ? 'trainee:1' : 'script'));
  const told = {
    ...stage,
    submit: (command: Command) => {
      const verdict = stage.submit(command);
      if (!verdict.ok)
        notify('refused', translate('room:play.refused', { reason: describeReason(verdict, translate) }));
      return verdict;
    },
  };
  return { ...lab, stage: told };
}
