import type {
  ClusterLogComponent,
  ClusterLogLevel,
  ClusterLogLine,
  ClusterLogMessageKey,
} from '#domain/selectors';
import type { Translate } from '#i18n';
import type { AssertTranslated, TranslationKeyOf } from './message-key.ts';

const completeLines: AssertTranslated<ClusterLogMessageKey, TranslationKeyOf<'cluster-log', 'line'>> = true;
const completeComponents: AssertTranslated<
  ClusterLogComponent,
  TranslationKeyOf<'cluster-log', 'component'>
> = true;
const completeLevels: AssertTranslated<ClusterLogLevel, TranslationKeyOf<'cluster-log', 'meaning'>> = true;

/** The resource failure reasons that have a translation. */
const failures: Readonly<Record<TranslationKeyOf<'cluster-log', 'failure'>, true>> = {
  networkMissing: true,
  adapterInvalid: true,
  interfaceFailed: true,
  duplicateAddress: true,
  addressInvalid: true,
  maskInvalid: true,
  dependencyMissing: true,
  parameterMissing: true,
  noDirectory: true,
  kerberosMissing: true,
  objectDeleted: true,
  objectDisabled: true,
  objectAccessDenied: true,
  objectQuotaExceeded: true,
  directoryAccessDenied: true,
  notInExchangeGroup: true,
  signatureChanged: true,
  volumeUnreadable: true,
  volumeHeld: true,
  checkAborted: true,
  driveLetterTaken: true,
  dnsRecordForeign: true,
  winsConflict: true,
  serverRenamed: true,
  clockSkewed: true,
  duplicateName: true,
  rightMissing: true,
  nowhereToRegister: true,
  dnsFailed: true,
  diskNotFound: true,
  volumeLocked: true,
  exchangeMissing: true,
  exchangeOlder: true,
  evsNotUpgraded: true,
  exchangePartlyUpdated: true,
  serviceDisabled: true,
  serviceMissing: true,
  secondEvsOnNode: true,
  directoryUnreachable: true,
  scripted: true,
  pendingTimeout: true,
  monitorDied: true,
  reservationLost: true,
  sick: true,
  crashed: true,
  hung: true,
  initiated: true,
  folderMissing: true,
  shareNameTaken: true,
  witnessUnreachable: true,
  witnessAccessDenied: true,
  witnessKeyInvalid: true,
};

/**
 * Returns the localized message of a cluster.log line, without its prefix. The wording is ours, not
 * Microsoft's.
 */
export function formatClusterLogMessage(
  { type, params, status }: Pick<ClusterLogLine, 'type' | 'params' | 'status'>,
  translate: Translate,
): string {
  const shown: Record<string, string | number> = {};
  for (const [name, value] of Object.entries(params))
    shown[name] = typeof value === 'boolean' ? String(value) : value;
  if (type.startsWith('resource.stateChanged')) {
    shown.from = capitalize(String(params.from));
    shown.to = capitalize(String(params.to));
  }
  const { reason } = params;
  if (typeof reason === 'string' && Object.hasOwn(failures, reason))
    shown.reason = translate(`cluster-log:failure.${reason}`, {});
  const message = translate(`cluster-log:line.${type}`, shown);
  const line = status === undefined ? message : translate('cluster-log:withStatus', { message, status });
  // Avoid a double colon after a disk name, such as "Disk Q:".
  return completeLines ? line.replaceAll(':: ', ': ') : line;
}

/** Returns the translation key for the description of a log component. */
export function clusterLogComponentDescriptionKey(
  component: ClusterLogComponent,
): `cluster-log:component.${ClusterLogComponent}` {
  return completeComponents && `cluster-log:component.${component}`;
}

/** Returns the translation key for the description of a log level. */
export function clusterLogLevelDescriptionKey(
  level: ClusterLogLevel,
): `cluster-log:meaning.${ClusterLogLevel}` {
  return completeLevels && `cluster-log:meaning.${level}`;
}

/** Capitalizes a state name. In every language, cluster.log uses PascalCase, such as `OnlinePending`. */
function capitalize(state: string): string {
  return state.charAt(0).toUpperCase() + state.slice(1);
}
