import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { rows } from '#domain/selectors';
import type { Game } from '../../game/game.ts';
import { useThrottledWorld } from '../../game/use-frame.ts';
import { ReadOnlyRoom } from '../../play/rack-room/read-only-room.tsx';
import { KvmPanel } from '../../play/room/kvm-panel.tsx';
import { ScreenButtons } from '../../play/room/screen-buttons.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ProblemList } from '../results/problem-list.tsx';
import { useBuiltCluster } from './use-built-cluster.ts';
import type { Workbench } from './workbench.ts';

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
  const { t } = useTranslation(['challenge', 'room']);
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
        <KvmPanel game={game} node={node}>
          <div className="kvm-switch">
            <ScreenButtons world={world} tools={game.session.level.tools} shown={node} onOpen={setNode} />
            <ActionButton size="small" onPress={() => setNode(null)}>
              {t('room:kvm.close')}
            </ActionButton>
          </div>
        </KvmPanel>
      </div>
    </div>
  );
}
