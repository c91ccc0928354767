import type { Cluster } from '#domain';
import { detectionProperties } from '#domain/selectors';
import { type PropertyTable, storedDword, storedString } from './properties.ts';

const detection = (name: keyof typeof detectionProperties) =>
  storedDword(name, detectionProperties[name].usual);

/** The hang detection properties can be set with either `/prop` or `/priv` (N-34, N-36). */
const hangDetection = [detection('ClusSvcHeartbeatTimeout'), detection('HangRecoveryAction')].map((spec) => ({
  ...spec,
  scope: 'common' as const,
}));

/** The properties of the cluster itself (C-1). */
export const clusterProperties: PropertyTable<Cluster, never> = {
  object: { kind: 'cluster' },
  common: [
    storedString('Description'),
    { name: 'Security Descriptor', format: 'security', usual: ['BUILTIN\\Administrators,grant,F'] },
    storedDword('DefaultNetworkRole', 3, 3),
    storedDword('EnableEventLogReplication', 1, 1),
    storedDword('QuorumArbitrationTimeMax', 20), // Seconds
    storedDword('QuorumArbitrationTimeMin', 7), // Seconds
    ...hangDetection,
  ],
  private: [detection('HeartBeatLostInterfaceTicks'), detection('HeartBeatLostNodeTicks'), ...hangDetection], // W-22
};
