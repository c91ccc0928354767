import type { World } from '#domain';
import {
  findCableAtPort,
  findPart,
  getBayOfPart,
  getPartLed,
  getPartState,
  isDriveTooSmall,
} from '#domain/selectors';
import { formatDuration, t } from '#i18n';
import type { Session, SubmitResult } from '#session';
import { whenApplied } from '../../game/when-applied.ts';
import { showNotice } from '../messages/notices.ts';
import { submitWithFeedback } from './hardware-commands.ts';
import { formatPartName } from './part-text.ts';
import { getSpareOptionId, listSpareOptions, type SpareChoice } from './spare-choices.ts';

/** Whether a part has cables, which a swap unplugs and reconnects. */
function isCabled(world: World, name: string): boolean {
  const { kind, ports = [] } = findPart(world, name) ?? {};
  return kind !== 'cable' && ports.some((port) => findCableAtPort(world, port) !== undefined);
}

/** Moves a part from its slot to the spares cart. */
export const removePart = (session: Session, part: string): SubmitResult =>
  submitWithFeedback(session, { type: 'removePart', part }, (world) =>
    t(`room:repair.done.${isCabled(world, part) ? 'removedAndUnplugged' : 'removed'}`, {
      part: formatPartName(part),
    }),
  );

function getInstalledKey(world: World, name: string) {
  if (findPart(world, name)?.kind === 'cable') return 'routingCable';
  return isCabled(world, name) ? 'installedAndConnected' : 'installed';
}

/** Moves a part from the spares cart to an empty slot. */
export function installPart(session: Session, part: string, spare: SpareChoice = {}): SubmitResult {
  const submitted = submitWithFeedback(session, { type: 'installPart', part, ...spare });
  whenApplied(submitted, (result) => {
    const { world } = session.frame();
    const slot = findPart(world, part);
    if (!result.ok || slot === undefined) return;
    const duration = formatDuration((result.simSeconds ?? 0) * 1000);
    const values = { part: formatPartName(part), duration };
    const bay = slot.kind === 'drive' ? getBayOfPart(world, slot) : undefined;
    if (bay !== undefined && isDriveTooSmall(bay))
      showNotice('warning', t('room:repair.done.tooSmall', { ...values, size: bay.sizeGb }));
    else if (getPartLed(world, slot) === 'amber') showNotice('warning', t('room:repair.done.amber', values));
    else if (result.warnings.length === 0)
      showNotice('routine', t(`room:repair.done.${getInstalledKey(world, part)}`, values));
  });
  return submitted;
}

/** Removes any cable at a port and installs another. The old cable stays if the cart has no replacement. */
export function replaceCable(session: Session, name: string, spare: SpareChoice = {}): void {
  const { world } = session.frame();
  const part = findPart(world, name);
  if (part === undefined || getPartState(world, part) === 'Absent') installPart(session, name, spare);
  else if (!listSpareOptions(world, part).some(({ id }) => id === getSpareOptionId(spare)))
    showNotice('refused', t('room:repair.noSpare'));
  else if (removePart(session, name).ok) installPart(session, name, spare);
}

export const resetBreaker = (session: Session, device: string): SubmitResult =>
  submitWithFeedback(session, { type: 'resetBreaker', device }, () =>
    t('room:repair.done.breakerReset', { device }),
  );
