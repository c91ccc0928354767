import { useTranslation } from 'react-i18next';
import type { Step } from '#scenarios';
import type { HandbookPage } from '../handbook/pages.ts';
import { RichText } from '../handbook/rich-text.tsx';
import { doAct, pageRooms } from '../handbook/rooms/page-rooms.ts';
import { forgetNotices, notify } from '../rack-room/notices.ts';
import { Deed } from './deed.tsx';
import type { Trial } from './enter-trial.ts';
import { liveLab } from './live-lab.ts';

/** The side panel of a handbook sandbox. It describes the starting state and suggests actions. */
export function PagePanel({ trial, page }: { readonly trial: Trial; readonly page: HandbookPage }) {
  const { t } = useTranslation('handbook');
  const lines = t(`room.${page.room}.acts`).split('\n');
  const act = (steps: readonly Step[]) => {
    forgetNotices();
    if (doAct(liveLab(trial), steps) !== null) notify('refused', t('trial.otherwise'));
  };
  return (
    <section className="side-part" aria-labelledby="try-page">
      <h2 className="app-eyebrow" id="try-page">
        {t(`page.${page.id}.title`)}
      </h2>
      <div className="app-card try-panel">
        <h3>{t('trial.start')}</h3>
        <RichText text={t(`room.${page.room}.state`)} />
        <h3>{t('trial.acts')}</h3>
        <ol>
          {lines.map((line, index) => (
            <Deed
              key={line}
              words={`${index + 1}. ${line.replaceAll('`', '')}`}
              onDo={() => act(pageRooms[page.room].acts[index] ?? [])}
            />
          ))}
        </ol>
      </div>
    </section>
  );
}
