import { t } from '#i18n';
import type { Session } from '#session';
import { parseEditorPlayMode } from '../../../platform/store/custom-level-index.ts';

/** Returns the instruction that follows a case's last objective. An author's recording ends in the editor. */
export const describeWrapUp = ({ level }: Session): string =>
  t(parseEditorPlayMode(level.id) === null ? 'incident:wrapUp.next' : 'incident:wrapUp.nextInEditor');
