import { useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { Game } from '../game/game.ts';
import { LazyFailureTest } from '../play/failure-test/lazy-failure-test.tsx';
import { ActionButton } from '../shell/controls/button.tsx';
import { ModalDialog } from '../shell/controls/dialog.tsx';

/** Pauses the sandbox and opens the failure test for its current state. */
export function FailureTestButton({ game: { session, pacer } }: { readonly game: Game }) {
  const { t } = useTranslation('failure-test');
  const [world, setWorld] = useState<World | null>(null);
  const open = () => {
    pacer.setPace('paused');
    setWorld(session.frame().world);
  };
  const close = () => setWorld(null);
  return (
    <section className="side-part" aria-labelledby="sandbox-failure-test">
      <h2 className="app-eyebrow" id="sandbox-failure-test">
        {t('title')}
      </h2>
      <div className="app-row">
        <ActionButton size="small" onPress={open}>
          {t('open')}
        </ActionButton>
      </div>
      <p className="side-quiet">{t('hint')}</p>
      {/* A narrow window hides the sidebar, and an invisible modal dialog would block the page. */}
      {world !== null &&
        createPortal(
          <ModalDialog title={t('title')} onClose={close}>
            <ActionButton className="sandbox-test-close" size="small" onPress={close}>
              {t('close')}
            </ActionButton>
            <LazyFailureTest session={session} world={world} />
          </ModalDialog>,
          document.querySelector('.play') ?? document.body,
        )}
    </section>
  );
}
