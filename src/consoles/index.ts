export { jetErrors, listProgramDescriptions, sampleNames, windowsErrorCodes } from '#prompt';
export { ClusterObjectCloseUp } from './cluster-administrator/cluster-object-close-up.tsx';
export { ReadOnlyClusterAdministrator } from './cluster-administrator/read-only-cluster-administrator.tsx';
export { preloadConsoles } from './consoles.ts';
export { setInitialConsole } from './desktop/desktop-store.ts';
export { KvmSwitch, type KvmSwitchProps } from './desktop/server-desktop.tsx';
export { requestConsole } from './shared/console-requests.ts';
export { describeEvidence } from './shared/evidence.ts';
export type { HelpTopicRef } from './shared/help.ts';
