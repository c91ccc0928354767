import { t } from '#i18n';
import type { Game } from '../../../game/game.ts';

/** Returns the instruction that follows a case's last objective. An author's recording ends in the editor. */
export const describeWrapUp = ({ can, roles }: Game): string =>
  t(`incident:wrapUp.${can.recording ? 'nextInEditor' : roles.lead ? 'next' : 'nextInTeam'}`);
