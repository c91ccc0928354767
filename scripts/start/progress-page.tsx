/** @jsxRuntime automatic */
import type { TFunction } from 'i18next';
import { renderToStaticMarkup } from 'react-dom/server';
import { createI18n, readMessages } from '#courseware/translate';
import { getLanguageById, type TranslatedLanguageId } from '#i18n/languages';
import type { ContentPart } from '../content/worker.ts';
import type { BuildProgress } from './build-process.ts';

const SCRIPT = '/scripts/start/poll-progress.js';
const STYLE_SHEETS = [
  '/src/ui/theme/base.css',
  '/src/ui/theme/shell-tokens.css',
  '/scripts/start/progress-page.css',
];
const FONTS = [400, 600].map(
  (weight) => `/node_modules/@fontsource/ibm-plex-sans/files/ibm-plex-sans-latin-${weight}-normal.woff2`,
);

/** The files that the page loads. Nothing is built yet, so their URLs are their paths in the repository. */
export const PAGE_FILES: readonly string[] = [SCRIPT, ...STYLE_SHEETS, ...FONTS];

const STEPS: readonly (ContentPart | 'game')[] = ['levels', 'questions', 'game'];

const i18n = createI18n(readMessages(['build']));

interface Props extends BuildProgress {
  readonly t: TFunction<'build'>;
}

/** Renders the page. Its script requests it again regularly, and replaces the `data-refresh` elements' content. */
export function renderProgressPage(progress: BuildProgress, language: TranslatedLanguageId): string {
  const t = i18n.getFixedT(language, 'build');
  return `<!doctype html>${renderToStaticMarkup(
    <html lang={language} dir={getLanguageById(language).dir}>
      <head>
        <meta charSet="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>Cluster Room</title>
        <link rel="icon" href="/icon.svg" />
        {STYLE_SHEETS.map((href) => (
          <link key={href} rel="stylesheet" href={href} />
        ))}
        <script type="module" src={SCRIPT} />
      </head>
      <body>
        <main>
          <h1>
            Cluster <span>Room</span>
          </h1>
          <div id="progress" data-refresh="">
            {progress.error === undefined && <Steps {...progress} t={t} />}
          </div>
          <p id="summary" role="status" className="u-hidden" data-refresh="">
            {t('summary', { finished: progress.finished.length, total: STEPS.length })}
          </p>
          <div id="failure" role="alert" data-refresh="">
            {progress.error !== undefined && <Failure {...progress} t={t} />}
          </div>
          <div role="alert">
            <section id="stopped" className="notice" hidden>
              <h2>{t('stopped.title')}</h2>
              <p>{t('stopped.remedy')}</p>
            </section>
          </div>
        </main>
      </body>
    </html>,
  )}`;
}

function Steps({ finished, t }: Props) {
  return (
    <>
      <h2>{t('title')}</h2>
      <p>{t('lead')}</p>
      <progress aria-label={t('title')} value={finished.length} max={STEPS.length} />
      <ul>
        {STEPS.map((step) => (
          <li key={step} data-finished={finished.includes(step)}>
            {t(`step.${step}`)} <small>{t(finished.includes(step) ? 'finished' : 'running')}</small>
          </li>
        ))}
      </ul>
    </>
  );
}

function Failure({ error, t }: Props) {
  return (
    <section className="notice">
      <h2>{t('failed.title')}</h2>
      {error === '' ? (
        <p>{t('failed.noDetails')}</p>
      ) : (
        <pre lang="en" dir="ltr">
          {error}
        </pre>
      )}
      <p>{t('failed.remedy')}</p>
      <p>{t('failed.reinstall')}</p>
    </section>
  );
}
