import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { hasDiskCopy } from '../platform/routes/page-host.ts';
import { ActionButton } from './controls/button.tsx';
import { DialogBody, DialogCloseActions, ModalDialog } from './controls/dialog.tsx';

const PARAGRAPHS = ['nothingSent', 'browser', 'disk', 'server', 'lms'] as const;

/** Opens the trainee's summary of `docs/operators/privacy.md`. */
export function PrivacyButton({ kind }: { readonly kind?: 'quiet' }) {
  const { t } = useTranslation('app');
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <ActionButton kind={kind} size={kind && 'small'} onPress={() => setOpen(true)}>
        {t('privacy.title')}
      </ActionButton>
      {isOpen && (
        <ModalDialog title={t('privacy.title')} onClose={close}>
          <DialogBody isTextOnly>
            {PARAGRAPHS.filter((key) => key !== 'disk' || hasDiskCopy()).map((key) => (
              <p key={key} className="app-text">
                {t(`privacy.${key}`)}
              </p>
            ))}
          </DialogBody>
          <DialogCloseActions onClose={close} />
        </ModalDialog>
      )}
    </>
  );
}
