import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { rows } from '#domain/selectors';
import type { Game } from '../../game/game.ts';
import { useThrottledWorld } from '../../game/use-frame.ts';
import { ReadOnlyRoom } from '../../play/rack-room/read-only-room.tsx';
import { KvmPanel } from '../../play/room/kvm-panel.tsx';
import type { ClusterDock } from '../../play/room/use-cluster-dock.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ProblemList } from '../results/problem-list.tsx';
import { useBuiltCluster } from './use-built-cluster.ts';
import type { Workbench } from './workbench.ts';

/** The pane is too narrow for the cluster view beside a server screen. */
const noDock: ClusterDock = { isAvailable: false, placement: 'none', toggle: () => {}, reset: () => {} };

/** The built cluster with its cluster view and consoles. */
export function ClusterTab({ bench }: { readonly bench: Workbench }) {
  const { t } = useTranslation(['challenge', 'design-results']);
  const built = useBuiltCluster(bench);
  if (built?.ok) return <RunningCluster game={built.value} />;
  return (
    <div className="challenge-page">
      <div className="challenge-section">
        <p className="challenge-status" role="status">
          {t(built === null ? 'design-results:building' : 'results.notBuilt')}
        </p>
        {built === null ? (
          <progress aria-label={t('design-results:building')} />
        ) : (
          <ProblemList problems={built.error} />
        )}
      </div>
    </div>
  );
}

function RunningCluster({ game }: { readonly game: Game }) {
  const { t } = useTranslation('challenge');
  const world = useThrottledWorld(game.session);
  const [node, setNode] = useState<string | null>(null);
  return (
    <div className="challenge-cluster">
      <div className="challenge-heading">
        <p className="challenge-note">{t('cluster.lead')}</p>
        <ActionButton size="small" onPress={() => setNode(rows(world, 'node')[0]?.name ?? null)}>
          {t('cluster.consoles')}
        </ActionButton>
      </div>
      <div className="challenge-stage">
        <ReadOnlyRoom
          session={game.session}
          disclosure={game.disclosure}
          initialLayout="cluster"
          narrowLayout="cluster"
        />
        <KvmPanel
          game={game}
          world={world}
          node={node}
          dock={noDock}
          onNode={setNode}
          onClose={() => setNode(null)}
        />
      </div>
    </div>
  );
}
