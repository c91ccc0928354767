import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { serviceFees } from '#domain';
import type { Game } from '../game/game.ts';
import { CodeText } from '../shell/code-text.tsx';
import { ConfirmDialog, DialogBody, DialogCloseActions, ModalDialog } from '../shell/controls/dialog.tsx';
import { formatDollars } from '../shell/design-scores-text.ts';
import { listFindings } from './findings.ts';

/** Offers a consultant, and shows their findings as soon as the fee is paid. */
export function ConsultantDialog({
  game: { session },
  onClose,
}: {
  readonly game: Game;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('year');
  const [isPaid, setPaid] = useState(false);
  const fee = formatDollars(serviceFees.consultant);
  return isPaid ? (
    <ModalDialog title={t('consultant.findings')} onClose={onClose}>
      <DialogBody isTextOnly>
        <ul className="year-rules">
          {listFindings(session.frame().world).map((text) => (
            <li key={text}>
              <CodeText text={text} />
            </li>
          ))}
        </ul>
      </DialogBody>
      <DialogCloseActions onClose={onClose} />
    </ModalDialog>
  ) : (
    <ConfirmDialog
      title={t('consultant.call')}
      body={t('consultant.offer', { fee })}
      confirm={t('consultant.confirm', { fee })}
      onConfirm={() => (session.submit({ type: 'callConsultant' }).ok ? setPaid(true) : onClose())}
      onCancel={onClose}
    />
  );
}
