import type { Translate } from '#i18n';
import type { TranslationKeyOf } from './message-key.ts';

const reasons: readonly string[] = [
  'networkMissing',
  'adapterInvalid',
  'interfaceFailed',
  'duplicateAddress',
  'addressInvalid',
  'maskInvalid',
  'dependencyMissing',
  'parameterMissing',
  'noDirectory',
  'clockSkewed',
  'kerberosMissing',
  'objectDeleted',
  'objectDisabled',
  'objectAccessDenied',
  'objectQuotaExceeded',
  'directoryAccessDenied',
  'notInExchangeGroup',
  'duplicateName',
  'rightMissing',
  'nowhereToRegister',
  'dnsFailed',
  'diskNotFound',
  'volumeLocked',
  'serviceDisabled',
  'serviceMissing',
  'exchangeMissing',
  'exchangeOlder',
  'evsNotUpgraded',
  'exchangePartlyUpdated',
  'secondEvsOnNode',
  'directoryUnreachable',
  'folderMissing',
  'shareNameTaken',
  'scripted',
  'pendingTimeout',
  'monitorDied',
  'reservationLost',
  'sick',
  'crashed',
  'hung',
  'initiated',
  'bindingConflict',
  'ownerDown',
] satisfies readonly TranslationKeyOf<'reasons', 'resourceFailure'>[];

/** Returns a sentence that explains the `reason` of a `resource.failed` event. */
export function describeResourceFailure(reason: string, translate: Translate): string {
  return translate(`reasons:resourceFailure.${reasons.includes(reason) ? reason : 'other'}`, {});
}
