import { useTranslation } from 'react-i18next';
import { useServices } from '../../platform/services.ts';
import { submitWithFeedback } from '../../play/rack-room/hardware-commands.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { listSubmittedDesigns } from '../results/submitted-designs.ts';
import { keepFocusInSection } from './keep-focus-in-section.ts';
import type { Workbench } from './workbench.ts';

/** Offers the previously submitted design until the trainee's first action in a new run. */
export function PreviousDesignOffer({ bench: { session } }: { readonly bench: Workbench }) {
  const { t } = useTranslation('challenge');
  const { storage } = useServices();
  const designs = useResolvedValue(() => listSubmittedDesigns(storage, session.level), session.level.hash);
  if (!designs || session.deeds().length > 0) return null;
  // The rules can have changed since then.
  const command = designs
    .map((design) => ({ type: 'loadDesign', design }) as const)
    .find((one) => session.query(one).ok);
  if (command === undefined) return null;
  const load = () => {
    keepFocusInSection();
    submitWithFeedback(session, command, () => t('previous.loaded'));
  };
  return (
    <p className="app-notice challenge-heading">
      <span>{t('previous.offer')}</span>
      <ActionButton size="small" onPress={load}>
        {t('previous.load')}
      </ActionButton>
    </p>
  );
}
