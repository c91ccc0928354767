import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { AriaLocaleProvider, ConsoleFrame, StatusBar } from '#ui';
import { ClusterPanes, countListedObjects, initialSelection } from './views/cluster-panes.tsx';
import './cluster-administrator.css';

/** A read-only Cluster Administrator view of a world, used by the debrief's time slider. */
export function ReadOnlyClusterAdministrator({ world }: { readonly world: World }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [selection, setSelection] = useState(initialSelection);
  if (world.cluster === null) {
    return (
      <div className="classic cluster-state-view">
        <p className="c-sunken cluadmin-empty">{t('noClusterYet')}</p>
      </div>
    );
  }
  return (
    <AriaLocaleProvider>
      <div className="classic cluster-state-view">
        <ConsoleFrame
          statusBar={
            <StatusBar parts={[t('status.objects', { count: countListedObjects(world, selection) })]} />
          }
        >
          <ClusterPanes world={world} selection={selection} onSelection={setSelection} treeShare={0.4} />
        </ConsoleFrame>
      </div>
    </AriaLocaleProvider>
  );
}
