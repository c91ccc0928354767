/** Rejection and warning codes for Active Directory objects and policies. */
export const directoryReasonCodes = [
  'account.disabled',
  'account.locked',
  'account.builtInStaysEnabled',
  'account.noLmHash',
  'servicePassword.nodeDown',
  'servicePassword.nodeMissed',
  'computerObject.exists',
  'computerObject.unknown',
  'computerObject.noTombstone',
  'computerObject.ofServer',
  'policy.overwritesRight',
  'directory.unknownController',
] as const;
