import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { exportLevel } from '../../custom-levels/export-level.ts';
import { LazyProofPanel } from '../../custom-levels/lazy-proof-panel.tsx';
import { removeOwnLevel } from '../../custom-levels/level-store.ts';
import { hrefOf } from '../../routes/route.ts';
import { useServices } from '../../services/services.ts';
import { announce } from '../../shell/announcements.ts';
import { ConfirmDialog } from '../../shell/confirm-dialog.tsx';
import { useLevelTitle } from '../../shell/level-title.ts';
import { useStore } from '../../store/external-store.ts';

/** Buttons to edit, validate, export and delete a custom level. */
export function OwnLevelTools({ levelId }: { readonly levelId: string }) {
  const { t } = useTranslation('app');
  const services = useServices();
  const [isProving, setIsProving] = useState(false);
  const { isReady = false } = useStore(services.ownLevels)[levelId] ?? {};
  const about = `level-${levelId}`;
  return (
    <>
      {isProving && (
        <Suspense fallback={null}>
          <LazyProofPanel levelId={levelId} onClose={() => setIsProving(false)} />
        </Suspense>
      )}
      <div className="app-row">
        <a
          className="app-button"
          data-size="small"
          aria-describedby={about}
          href={hrefOf({ screen: 'editor', levelId })}
        >
          {t('own.edit')}
        </a>
        {isReady && !isProving && (
          <button
            type="button"
            className="app-button"
            data-size="small"
            aria-describedby={about}
            onClick={() => setIsProving(true)}
          >
            {t('own.prove')}
          </button>
        )}
        <button
          type="button"
          className="app-button"
          data-size="small"
          aria-describedby={about}
          onClick={() => void exportLevel(services.keeper, levelId)}
        >
          {t('own.export')}
        </button>
        <DeleteButton levelId={levelId} />
      </div>
    </>
  );
}

/** Deletes the level after confirmation. */
function DeleteButton({ levelId }: { readonly levelId: string }) {
  const { t } = useTranslation('app');
  const services = useServices();
  const title = useLevelTitle(levelId);
  const [isAsking, setIsAsking] = useState(false);
  return (
    <>
      <button
        type="button"
        className="app-button"
        data-size="small"
        aria-describedby={`level-${levelId}`}
        onClick={() => setIsAsking(true)}
      >
        {t('own.delete')}
      </button>
      {isAsking && (
        <ConfirmDialog
          title={t('own.deleteTitle')}
          body={t('own.deleteBody', { level: title })}
          confirm={t('own.delete')}
          onCancel={() => setIsAsking(false)}
          onConfirm={() => {
            setIsAsking(false);
            void forget(services, levelId).then(() => {
              announce(t('own.deleted'));
              document.getElementById('own-levels')?.focus();
            });
          }}
        />
      )}
    </>
  );
}

/** Closes the active game before deleting the level, so that autosave cannot recreate its run. */
async function forget(services: Parameters<typeof removeOwnLevel>[0], levelId: string): Promise<void> {
  const { putAside } = await import('../../game/enter-game.ts');
  await putAside(services, levelId);
  await removeOwnLevel(services, levelId);
}
