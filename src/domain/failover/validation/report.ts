import type { SimTime } from '#kernel';
import type { AnalysisParams } from '../../cluster/analysis/task.ts';

/** The categories of validation tests, in the order in which they run (WS-58). */
export const validationCategories = [
  'Cluster Configuration',
  'Inventory',
  'Network',
  'Storage',
  'System Configuration',
] as const;

export type ValidationCategory = (typeof validationCategories)[number];

/** Only an error makes a configuration unsupported (WS-57). */
export const severityByFinding = {
  noWitness: 'warning',
  witnessUnavailable: 'warning',
  nodeNotUp: 'warning',
  nodeWithoutVote: 'warning',
  resourceNotOnline: 'warning',
  inventory: 'information',
  noLink: 'warning',
  addressConflict: 'error',
  networkBroken: 'warning',
  singleNetwork: 'warning',
  noNetwork: 'error',
  portBlocked: 'error',
  smbBlocked: 'warning',
  noDisks: 'warning',
  noStoragePath: 'error',
  diskInUse: 'information',
  diskUnsuitable: 'warning',
  outsideDomain: 'error',
  noDomainController: 'error',
  updateMissing: 'warning',
  restartPending: 'warning',
} as const;

export interface ValidationFinding {
  readonly code: keyof typeof severityByFinding;
  readonly params: AnalysisParams;
}

export interface ValidationReport {
  readonly at: SimTime;
  readonly nodes: readonly string[];
  readonly results: readonly {
    readonly category: ValidationCategory;
    readonly findings: readonly ValidationFinding[];
  }[];
  readonly outcome: 'passed' | 'warnings' | 'failed';
  /** Whether every applicable category was tested, as support requires (WS-57). */
  readonly isComplete: boolean;
}

export function getValidationOutcome(findings: readonly ValidationFinding[]): ValidationReport['outcome'] {
  const severities = findings.map(({ code }) => severityByFinding[code]);
  if (severities.includes('error')) return 'failed';
  return severities.includes('warning') ? 'warnings' : 'passed';
}
