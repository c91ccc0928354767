import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../../game/game.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { DialogBody, DialogCloseActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { ToneIcon } from '../../../shell/tone.tsx';
import { RiskList } from './risk-list.tsx';
import { formatRisk, toRiskLines } from './risk-text.ts';
import { useOpenRisks } from './use-open-risks.ts';

/** Names the first open risk and opens the list. Without a risk, it shows nothing, and so claims nothing. */
export function RisksButton({ game }: { readonly game: Game }) {
  const { t } = useTranslation('room');
  const risks = useOpenRisks(game);
  const [isOpen, setOpen] = useState(false);
  const [first] = risks;
  const close = () => setOpen(false);
  return (
    <div className="top-risk">
      {first !== undefined && (
        <ActionButton onPress={() => setOpen(true)}>
          <ToneIcon tone="warning" />
          <span>
            <span className="top-word">{t('play.atRisk')}:</span> {formatRisk(first)}
            {risks.length > 1 && (
              <span className="top-word">{t('risks.more', { more: risks.length - 1 })}</span>
            )}
          </span>
        </ActionButton>
      )}
      {isOpen && (
        <ModalDialog title={t('risks.title')} onClose={close}>
          <DialogBody isTextOnly>
            {first === undefined ? (
              <p>{t('risks.resolved')}</p>
            ) : (
              <RiskList lines={toRiskLines(game.session.frame().world, risks)} />
            )}
          </DialogBody>
          <DialogCloseActions kind="primary" onClose={close} />
        </ModalDialog>
      )}
    </div>
  );
}
