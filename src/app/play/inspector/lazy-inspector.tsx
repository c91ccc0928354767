import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { lazyView } from '#ui';
import { getSelectionStore } from '../../game/selection.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import type { InspectorPanelProps } from './inspector.tsx';

const Inspector = lazyView(async () => (await import('./inspector.tsx')).Inspector);

/** Shows the inspector while an object is selected. Its code, diagrams and text load on first use. */
export function InspectorPanel(props: InspectorPanelProps) {
  const { t } = useTranslation('room');
  const selection = useStore(getSelectionStore(props.session));
  if (selection === null) return null;
  return (
    <ErrorBoundary key={`${selection.kind}:${selection.id}`} name={t('play.inspector')}>
      <Suspense>
        <Inspector {...props} selection={selection} />
      </Suspense>
    </ErrorBoundary>
  );
}
