import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { serviceFees } from '#domain';
import type { Session } from '#session';
import { CodeText } from '../shell/code-text.tsx';
import { ActionButton } from '../shell/controls/button.tsx';
import { ConfirmDialog, DialogBody, DialogCloseActions, ModalDialog } from '../shell/controls/dialog.tsx';
import { formatDollars } from '../shell/design-scores-text.ts';
import { listFindings } from './findings.ts';

/** Offers a consultant, and shows their findings as soon as the fee is paid. */
export function ConsultantButton({ session }: { readonly session: Session }) {
  const { t } = useTranslation('year');
  const [step, setStep] = useState<'closed' | 'offer' | 'findings'>('closed');
  const fee = formatDollars(serviceFees.consultant);
  const close = () => setStep('closed');
  const call = () => setStep(session.submit({ type: 'callConsultant' }).ok ? 'findings' : 'closed');
  return (
    <div className="app-row">
      <ActionButton size="small" onPress={() => setStep('offer')}>
        {t('consultant.call')}
      </ActionButton>
      {step === 'offer' && (
        <ConfirmDialog
          title={t('consultant.call')}
          body={t('consultant.offer', { fee })}
          confirm={t('consultant.confirm', { fee })}
          onConfirm={call}
          onCancel={close}
        />
      )}
      {step === 'findings' && (
        <ModalDialog title={t('consultant.findings')} onClose={close}>
          <DialogBody isTextOnly>
            <ul className="year-rules">
              {listFindings(session.frame().world).map((text) => (
                <li key={text}>
                  <CodeText text={text} />
                </li>
              ))}
            </ul>
          </DialogBody>
          <DialogCloseActions onClose={close} />
        </ModalDialog>
      )}
    </div>
  );
}
