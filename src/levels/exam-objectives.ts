/** The exam objective IDs. Their descriptions are in `exams/objectives.yaml`. */
export const examObjectiveIds = [
  '70-293.plan-clusters',
  '70-293.plan-balancing',
  '70-293.recover-nodes',
  '70-293.run-balancing',
  '70-293.plan-backups',
  '70-284.run-clusters',
  '70-284.prepare-clusters',
  '70-284.storage',
  '70-284.protocols',
  '70-284.directory',
  '70-285.upgrade',
  '70-285.availability',
  '70-223.cluster-service',
  '70-223.prepare-hardware',
  'server-plus.racks',
  'server-plus.storage',
  'server-plus.availability',
  'server-plus.scripting',
  'server-plus.backup',
  'server-plus.recovery',
  'server-plus.hardware-faults',
  'server-plus.troubleshooting',
] as const;

/** IDs of entire exams, which levels from earlier releases use instead of objective IDs. */
export const legacyWholeExamIds = ['M-1', 'M-2', 'M-3'] as const;
