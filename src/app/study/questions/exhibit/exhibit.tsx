import { Suspense, useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExamQuestion, QuestionExhibit } from '#exam';
import { selectTranslation } from '#i18n';
import { CrashBoundary, lazyView } from '#ui';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { ReportProblemButton } from '../../../shell/problem/report-button.tsx';
import { ScrollArea } from './scroll-area.tsx';
import './exhibit.css';

const ConsoleExhibit = lazyView(async () => (await import('./console-exhibit.tsx')).ConsoleExhibit);
const ClusterExhibit = lazyView(async () => (await import('./cluster-exhibit.tsx')).ClusterExhibit);

type PictureExhibit = Extract<QuestionExhibit, { kind: 'console' | 'clusterView' }>;

/** Shows a question's exhibit, if it has one. */
export function Exhibit({ item }: { readonly item: ExamQuestion }) {
  const { t, i18n } = useTranslation('practice');
  const captionId = useId();
  const { exhibit } = item;
  if (exhibit === undefined) return null;
  const text = selectTranslation(item.text, i18n.language);
  const isPicture = exhibit.kind === 'console' || exhibit.kind === 'clusterView';
  const kindName = t(`exhibit.kind.${exhibit.kind}`, { node: 'node' in exhibit ? exhibit.node : '' });
  return (
    <figure className="exhibit" data-kind={exhibit.kind}>
      <figcaption id={captionId}>
        <strong>{t('exhibit.title')}</strong> {isPicture ? kindName : (text?.exhibit ?? kindName)}
      </figcaption>
      {isPicture ? (
        <Picture key={item.id} exhibit={exhibit} description={text?.exhibit} captionId={captionId} />
      ) : (
        <ScrollArea labelId={captionId}>
          <pre>
            {text?.exhibitLines?.map((line, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: the lines can repeat and are never reordered
              <span key={index}>{`${line}\n`}</span>
            ))}
          </pre>
        </ScrollArea>
      )}
    </figure>
  );
}

/** A picture and its text alternative, which takes the picture's place if it cannot be drawn. */
function Picture(props: {
  readonly exhibit: PictureExhibit;
  readonly description: string | undefined;
  readonly captionId: string;
}) {
  const { t } = useTranslation('practice');
  const { exhibit, description, captionId } = props;
  const alternative = <p className="exhibit-description">{description}</p>;
  return (
    <CrashBoundary
      fallback={(retry, error) => (
        <>
          <div className="app-notice app-row exhibit-failure">
            <p role="alert">{t('exhibit.failed')}</p>
            <ActionButton size="small" onPress={retry}>
              {t('exhibit.retry')}
            </ActionButton>
            <ReportProblemButton size="small" problem={{ error }} />
          </div>
          {alternative}
        </>
      )}
    >
      <ScrollArea labelId={captionId}>
        <Suspense fallback={<p role="status">{t('exhibit.loading')}</p>}>
          {exhibit.kind === 'console' ? (
            <ConsoleExhibit screen={exhibit} />
          ) : (
            <ClusterExhibit setup={exhibit} />
          )}
        </Suspense>
      </ScrollArea>
      {description !== undefined && (
        <details>
          <summary>{t('exhibit.description')}</summary>
          {alternative}
        </details>
      )}
    </CrashBoundary>
  );
}
