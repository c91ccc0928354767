import { Suspense, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { lazyView } from '#ui';
import type { Game } from '../../game/game.ts';
import { canOpenEditor } from '../../platform/routes/page-host.ts';
import { ActionButton } from '../../shell/controls/button.tsx';

const SaveAsLabDialog = lazyView(async () => (await import('./save-as-lab-dialog.tsx')).SaveAsLabDialog);

/** The sandbox panel that turns the current run into a custom level. The level compiler loads on first use. */
export function SaveAsLabPanel({ game }: { readonly game: Game }) {
  const { t } = useTranslation('sandbox');
  const [isOpen, setOpen] = useState(false);
  if (!canOpenEditor()) return null;
  const open = () => {
    game.pacer.setPace('paused');
    setOpen(true);
  };
  return (
    <section className="side-part" aria-labelledby="sandbox-lab">
      <h2 className="app-eyebrow" id="sandbox-lab">
        {t('lab.title')}
      </h2>
      <div className="app-row">
        <ActionButton size="small" onPress={open}>
          {t('lab.save')}
        </ActionButton>
      </div>
      <Suspense fallback={null}>
        {/* On a narrow screen, the side panel can be hidden while the dialog is open. */}
        {isOpen &&
          createPortal(<SaveAsLabDialog run={game.session} onClose={() => setOpen(false)} />, document.body)}
      </Suspense>
    </section>
  );
}
