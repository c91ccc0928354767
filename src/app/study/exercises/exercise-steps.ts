import { describeReason } from '#content';
import { type Command, isCommandAllowedForActor } from '#domain';
import { translate } from '#i18n';
import type { ScenarioLab } from '#scenarios';
import { sessionToScriptTarget } from '#session';
import { showNotice } from '../../play/messages/notices.ts';
import type { Exercise } from './exercise-request.ts';

/**
 * Lets scenario steps run in the exercise's game. Commands are issued as the trainee where permitted, and
 * rejections are shown as notifications.
 */
export function exerciseToScenarioLab({ game, lab }: Exercise): ScenarioLab {
  const stage = sessionToScriptTarget(game.session, ({ type }) =>
    isCommandAllowedForActor('trainee:1', type) ? 'trainee:1' : 'script',
  );
  const notifyingStage = {
    ...stage,
    submit: (command: Command) => {
      const result = stage.submit(command);
      if (!result.ok)
        showNotice('refused', translate('room:play.refused', { reason: describeReason(result, translate) }));
      return result;
    },
  };
  return { ...lab, stage: notifyingStage };
}
