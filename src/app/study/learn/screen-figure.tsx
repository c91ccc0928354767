import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { lazyView } from '#ui';
import type { DrawingId } from '../../handbook/pages.ts';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';

import type { FigureProps } from './figure-props.ts';

const Diagram = lazyView(async () => (await import('../../handbook/drawings/drawing.tsx')).HandbookDiagram);
const ComparisonFigure = lazyView(async () => (await import('./comparison-figure.tsx')).ComparisonFigure);
const RackFigure = lazyView(async () => (await import('./rack-figure.tsx')).RackFigure);
const ClusterFigure = lazyView(async () => (await import('./cluster-figure.tsx')).ClusterFigure);
const PictureFigure = lazyView(async () => (await import('./picture-figure.tsx')).PictureFigure);

/** Shows a screen's diagram or rack until its question is answered, and otherwise its picture or the cluster view. */
export function ScreenFigure(props: FigureProps) {
  const { t } = useTranslation(['learn', 'app']);
  return (
    <ErrorBoundary name={t('figure')}>
      <Suspense fallback={<p className="learn-loading">{t('app:shell.loading')}</p>}>
        <Figure {...props} />
      </Suspense>
    </ErrorBoundary>
  );
}

function Figure(props: FigureProps) {
  const { screen, phase } = props;
  if ('thenAndNow' in screen && screen.thenAndNow !== undefined)
    return <ComparisonFigure {...props} experiment={screen.thenAndNow} />;
  const figure = phase === 'asking' && 'figure' in screen ? screen.figure : undefined;
  const picture = 'picture' in screen ? screen.picture : undefined;
  if (figure === undefined)
    return picture === undefined ? (
      <ClusterFigure {...props} />
    ) : (
      <PictureFigure {...props} picture={picture} />
    );
  return 'diagram' in figure ? (
    <Diagram id={figure.diagram as DrawingId} />
  ) : (
    <RackFigure levelId={figure.rack} />
  );
}
