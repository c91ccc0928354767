import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { Game } from '../../game/game.ts';
import { IncidentReportDialog } from './report-dialog.tsx';
import { WrapUpCountdown } from './wrap-up-countdown.tsx';
import './incident.css';

/** Replaces the current objective while a case is being wrapped up. It never mentions what is unfixed. */
export function WrapUpBar({ game, world }: { readonly game: Game; readonly world: World }) {
  const { t } = useTranslation('incident');
  const [isOpen, setOpen] = useState(false);
  return (
    <div className="wrap-up">
      <p>
        <strong>{t('wrapUp.title')}</strong> {t('wrapUp.next')}
      </p>
      {game.isOwn && (
        <button
          type="button"
          className="app-button"
          data-kind="primary"
          data-size="small"
          onClick={() => setOpen(true)}
        >
          {t('wrapUp.open')}
        </button>
      )}
      <WrapUpCountdown world={world} />
      {isOpen && <IncidentReportDialog game={game} world={world} onClose={() => setOpen(false)} />}
    </div>
  );
}
