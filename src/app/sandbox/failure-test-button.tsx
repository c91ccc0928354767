import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { Game } from '../game/game.ts';
import { FailureTestDialog } from '../play/failure-test/failure-test-dialog.tsx';
import { ActionButton } from '../shell/controls/button.tsx';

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
      {world !== null && <FailureTestDialog session={session} world={world} onClose={close} />}
    </section>
  );
}
