import { useTranslation } from 'react-i18next';
import type { ScenarioStep } from '#scenarios';
import { handbookDemos, runDemoSteps } from '../handbook/demos/handbook-demos.ts';
import { HandbookMarkdown } from '../handbook/handbook-markdown.tsx';
import type { HandbookPageMetadata } from '../handbook/pages.ts';
import { clearNotices, showNotice } from '../rack-room/notices.ts';
import type { Sandbox } from './open-sandbox.ts';
import { sandboxToScenarioLab } from './sandbox-step-context.ts';
import { SuggestedAction } from './suggested-action.tsx';

/** The side panel of a handbook sandbox. It describes the starting state and suggests actions. */
export function HandbookSandboxPanel({
  sandbox: trial,
  page,
}: {
  readonly sandbox: Sandbox;
  readonly page: HandbookPageMetadata;
}) {
  const { t } = useTranslation('handbook');
  const lines = t(`room.${page.room}.acts`).split('\n');
  const act = (steps: readonly ScenarioStep[]) => {
    clearNotices();
    if (runDemoSteps(sandboxToScenarioLab(trial), steps) !== null)
      showNotice('refused', t('trial.otherwise'));
  };
  return (
    <section className="side-part" aria-labelledby="try-page">
      <h2 className="app-eyebrow" id="try-page">
        {t(`page.${page.id}.title`)}
      </h2>
      <div className="app-card try-panel">
        <h3>{t('trial.start')}</h3>
        <HandbookMarkdown text={t(`room.${page.room}.state`)} />
        <h3>{t('trial.acts')}</h3>
        <ol>
          {lines.map((line, index) => (
            <SuggestedAction
              key={line}
              label={`${index + 1}. ${line.replaceAll('`', '')}`}
              onRun={() => act(handbookDemos[page.room].acts[index] ?? [])}
            />
          ))}
        </ol>
      </div>
    </section>
  );
}
