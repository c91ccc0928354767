/** The status of a failure that has no more specific code: "The cluster resource failed". */
const RESOURCE_FAILED = 5038;

/** The Win32 status that a resource DLL reports for each failure reason (C-11, winerror.h) [GK]. */
export const statusByFailureReason: Readonly<Record<string, number>> = {
  networkMissing: 5045,
  adapterInvalid: 5035,
  interfaceFailed: 1231,
  duplicateAddress: 5057,
  addressInvalid: 87,
  maskInvalid: 87,
  dependencyMissing: 5002,
  parameterMissing: 87,
  noDirectory: 1355,
  directoryUnreachable: 1355,
  kerberosMissing: 2224,
  clockSkewed: 1398,
  duplicateName: 52,
  rightMissing: 1314,
  nowhereToRegister: 1222,
  dnsFailed: 9002,
  diskNotFound: 2,
  reservationLost: 21,
  serviceDisabled: 1058,
  serviceMissing: 1060,
  volumeLocked: 5,
  exchangeMissing: 5079,
  objectDeleted: 8240,
  objectDisabled: 1331,
  objectAccessDenied: 5,
  objectQuotaExceeded: 8557,
  directoryAccessDenied: 1314,
  notInExchangeGroup: 5,
  signatureChanged: 2,
  volumeUnreadable: 1005,
  volumeHeld: 87,
  checkAborted: 1392,
  driveLetterTaken: 3,
  dnsRecordForeign: 9005,
  winsConflict: 52,
  serverRenamed: 8240,
  exchangeOlder: 1306,
  evsNotUpgraded: 1306,
  exchangePartlyUpdated: 1306,
  secondEvsOnNode: 5018, // P-23
  folderMissing: 3,
  shareNameTaken: 2118,
  scripted: 5018,
  pendingTimeout: 1460,
  monitorDied: 1726,
  crashed: 1067,
  hung: 1053,
  bindingConflict: 10048,
  ownerDown: 5050,
  witnessUnreachable: 53, // WS-33
  witnessAccessDenied: 5,
  witnessKeyInvalid: 5,
};

/** Returns the Win32 status for the `reason` of a `resource.failed` event. */
export const failureStatus = (reason: string): number => statusByFailureReason[reason] ?? RESOURCE_FAILED;

/** The Win32 status for a cluster database that is missing (2) or corrupt (1009). */
export const databaseStatus = ({ missing }: { readonly missing: boolean }): number => (missing ? 2 : 1009);
