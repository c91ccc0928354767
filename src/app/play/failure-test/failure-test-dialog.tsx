import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { Session } from '#session';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ModalDialog } from '../../shell/controls/dialog.tsx';
import { LazyFailureTest } from './lazy-failure-test.tsx';
import './failure-test-dialog.css';

/** Runs the failure test on a world. */
export function FailureTestDialog(props: {
  readonly session: Session;
  readonly world: World;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('failure-test');
  // A narrow window hides the sidebar, and an invisible modal dialog would block the page.
  return createPortal(
    <ModalDialog title={t('title')} onClose={props.onClose}>
      <ActionButton className="failure-test-close" size="small" onPress={props.onClose}>
        {t('close')}
      </ActionButton>
      <LazyFailureTest session={props.session} world={props.world} />
    </ModalDialog>,
    document.querySelector('.app-screen') ?? document.body,
  );
}
