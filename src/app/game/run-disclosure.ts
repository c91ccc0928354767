import { type Disclosure, fullDisclosure, getLevelDisclosure } from '#cluster-view';
import type { CompiledLevel } from '#levels';
import { type ModeId, modes } from './modes.ts';

const NOTHING: Disclosure = { clusterStates: false, resources: false, nlbStates: false, internals: false };

/**
 * Returns what a run in progress can show. The racks and the inspector never show more than the cluster view,
 * so turning the view off also removes its information from them.
 */
export function getRunDisclosure(level: CompiledLevel, mode: ModeId, hasClusterView: boolean): Disclosure {
  const { disclosure } = modes[mode];
  if (!hasClusterView) return NOTHING;
  return disclosure === 'full' ? fullDisclosure : getLevelDisclosure(level, disclosure === 'exam');
}
