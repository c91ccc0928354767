import { type Disclosure, getLevelDisclosure } from '#cluster-view';
import type { CompiledLevel } from '#levels';

const NOTHING: Disclosure = { clusterStates: false, resources: false, nlbStates: false, internals: false };

/**
 * Returns what a run in progress can show. The racks and the inspector never show more than the cluster view,
 * so turning the view off also removes its information from them.
 */
export function getRunDisclosure(level: CompiledLevel, isExam: boolean, hasClusterView: boolean): Disclosure {
  return hasClusterView ? getLevelDisclosure(level, isExam) : NOTHING;
}
