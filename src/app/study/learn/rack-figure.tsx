import { loadLevel } from 'virtual:levels';
import type { Disclosure } from '#cluster-view';
import { createSession } from '#session';
import { ReadOnlyRoom } from '../../play/rack-room/read-only-room.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';

/** Keeps the group badges off the ports. */
const HARDWARE_ONLY: Disclosure = {
  clusterStates: false,
  resources: false,
  nlbStates: false,
  internals: false,
};

/** Shows the rack with which a level starts. */
export function RackFigure({ levelId }: { readonly levelId: string }) {
  const session = useResolvedValue(
    async () => createSession({ level: await loadLevel(levelId), seed: 1 }),
    levelId,
  );
  return (
    <div className="learn-rack">
      {session !== null && (
        <ReadOnlyRoom
          session={session}
          disclosure={HARDWARE_ONLY}
          initialLayout="rack"
          hasClusterView={false}
        />
      )}
    </div>
  );
}
