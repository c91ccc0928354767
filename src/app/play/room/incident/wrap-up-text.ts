import { t } from '#i18n';
import type { Game } from '../../../game/game.ts';

/** Returns the instruction that follows a case's last objective. An author's recording ends in the editor. */
export const describeWrapUp = ({ can }: Game): string =>
  t(can.recording ? 'incident:wrapUp.nextInEditor' : 'incident:wrapUp.next');
