import { countAllAffectedUsers } from '#domain/selectors';
import { t } from '#i18n';
import type { Game } from '../../game/game.ts';
import {
  findUsableElement,
  type Guidance,
  pointAtControl,
  readControlLabel,
  textGuidance,
} from './guidance.ts';
import type { PendingOperation } from './pending-operation.ts';

/** The selector of the button for the fastest speed at which a failover can still be followed. */
const FASTER = '.top-pace input[value="10"]';

/** Explains what the trainee is waiting for, and points at the speed control that shortens the wait. */
export function pointAtTime({ pacer, session }: Game, pending: PendingOperation | null): Guidance {
  const pace = pacer.pace();
  // Skip installations and idle time, but let the trainee watch a recovery.
  const isOutage = countAllAffectedUsers(session.frame().world) > 0;
  const isPlanned =
    pending?.kind === 'job' ||
    (pending?.kind === 'group' && session.deeds().at(-1)?.command.type === 'offlineGroup');
  const kind = isOutage && !isPlanned ? 'outage' : (pending?.kind ?? 'fault');
  const name = pending?.name ?? '';
  const text = { goal: t(`coach:wait.${kind}.goal`, { name }), why: t(`coach:wait.${kind}.why`, { name }) };
  if (kind !== 'outage') return { ...text, ...pointAtSelector('.top-next') };
  const isSlow = pace === 'paused' || pace === 1;
  return {
    ...text,
    isWatching: true,
    ...(pointAtClusterView() ?? (isSlow ? pointAtSelector(FASTER) : watch())),
  };
}

/** Asks for a pause if the trainee would otherwise work through an outage in fast-forward. */
export function pointAtPause({ pacer, session }: Game): Guidance | null {
  const pace = pacer.pace();
  if ((pace !== 10 && pace !== 60) || countAllAffectedUsers(session.frame().world) === 0) return null;
  const control = findUsableElement('.top-pace input[value=paused]:enabled');
  return control && { ...pointAtControl(control), goal: t('coach:pause.goal'), why: t('coach:pause.why') };
}

const watch = (): Guidance => textGuidance(t('coach:watch'));

function pointAtSelector(selector: string): Guidance {
  const element = findUsableElement(selector);
  // The instructor controls the speed in a class.
  return element === null
    ? textGuidance(t('coach:waitForClock'))
    : { ...pointAtControl(element), what: t('coach:speedUp', { name: readControlLabel(element) }) };
}

/** Points at the control that uncovers the cluster view, or returns null if there is nothing to uncover. */
export function pointAtClusterView(): Guidance | null {
  const hasView = findUsableElement('.cluster-hotspots') !== null;
  const control = hasView
    ? null
    : (findUsableElement('.play[data-view=pager] .tabs .tab') ??
      findUsableElement('.stage-cluster[aria-pressed=false]'));
  return control === null ? null : pointAtControl(control);
}
