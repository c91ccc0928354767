import type { TFunction } from 'i18next';
import type { InstructorCommand } from '#classroom';
import { describeCommand, faultTargetName } from '#content';
import type { FaultTarget } from '#domain';
import { t as anyText, formatNumber, translate } from '#i18n';
import { MINUTE_MS } from '#kernel';
import { formatPartTitle } from '../../../shell/part-title.ts';

/** Returns a fault target's name as it appears in the rack room. */
export function faultTargetLabel(target: FaultTarget, t: TFunction<'class'>): string {
  if (target.kind === 'ownerOfEvs') return t('inject.owner');
  if (target.kind === 'ownerOfGroup') return t('inject.ownerOf', { group: target.group });
  if (target.kind === 'part') return formatPartTitle(target.part);
  if (target.kind === 'evs')
    return [target.evs, target.storageGroup, target.store].filter(Boolean).join(' · ');
  return (
    faultTargetName(target, (port) =>
      port.replace(/\/(.*)/, (_, name: string) => ` · ${name.toUpperCase()}`),
    ) ?? t('inject.whole')
  );
}

/** Describes when an instructor command is scheduled to run. */
export function formatCommandTime({ at }: InstructorCommand, t: TFunction<'class'>): string {
  return at === null ? t('plan.atOnce') : t('plan.at', { minute: formatNumber(at / MINUTE_MS) });
}

/** Returns a localized description of an instructor command. */
export function describeInstructorCommand(
  { do: command, say, pace, lend, lowerHand }: InstructorCommand,
  t: TFunction<'class'>,
): string {
  if (say !== undefined) return `“${say}”`;
  if (pace !== undefined)
    return t('plan.pace', { pace: typeof pace === 'number' ? `${pace}×` : t(`plan.${pace}`) });
  if (lowerHand) return t('desk.lowerHand');
  if (lend !== undefined) return t(lend ? 'follow.ask' : 'follow.giveBack');
  if (command?.type === 'injectFault')
    return `${anyText(`values:faultKind.${command.fault}`)}: ${faultTargetLabel(command.target, t)}`;
  return command === undefined ? '' : describeCommand(command, translate);
}
