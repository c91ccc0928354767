import type { PromptOutputItem } from '../prompt-types.ts';
import { messageLine } from '../responses.ts';

/** The properties that change the behavior of a real cluster, but that the simulation only stores. */
export const storedOnlyProperties: readonly string[] = [
  ...['Security Descriptor', 'DefaultNetworkRole', 'EnableEventLogReplication'],
  ...['QuorumArbitrationTimeMax', 'QuorumArbitrationTimeMin', 'DebugPrefix'],
  ...['LoadBalState', 'LoadBalStartupInterval', 'LoadBalSampleInterval', 'LoadBalAnalysisInterval'],
  ...['OverrideAddressMatch', 'RemapPipeNames', 'ConditionalMount', 'JobCompletionTimeout'],
  ...['MaxUsers', 'Security', 'ShareSubDirs', 'HideSubDirShares', 'IsDfsRoot', 'CSCCache'],
  ...['CommandLine', 'InteractWithDesktop', 'UseNetworkName', 'StartupParameters'],
  ...['MNSFileShareCheckInterval', 'MNSFileShareDelay'],
];

/** The properties that apply only when a System Attendant is created. */
export const creationOnlyProperties: readonly string[] = [
  'AdministrativeGroup',
  'RoutingGroup',
  'DataDirectory',
];

/** Says that settings were stored but change nothing else. Returns no output if there are none. */
export const storedOnlyNote = (names: readonly string[]): readonly PromptOutputItem[] =>
  names.length === 0 ? [] : [messageLine('property.storedOnly', { names: names.join(', ') })];
