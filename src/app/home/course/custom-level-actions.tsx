import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { downloadLevelZip } from '../../game/custom-levels/export-level.ts';
import { LazyValidationPanel } from '../../game/custom-levels/lazy-validation-panel.tsx';
import { deleteCustomLevel } from '../../game/custom-levels/level-store.ts';
import { canOpenEditor } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { announce } from '../../shell/announcements.ts';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';
import { useLevelTitle } from '../../shell/level-title.ts';

/** Buttons to edit, validate, export and delete a custom level. */
export function CustomLevelActions({ levelId }: { readonly levelId: string }) {
  const { t } = useTranslation('app');
  const services = useServices();
  const [isValidating, setIsValidating] = useState(false);
  const { isReady = false } = useStore(services.ownLevels)[levelId] ?? {};
  const titleId = `level-${levelId}`;
  return (
    <>
      {isValidating && (
        <Suspense fallback={null}>
          <LazyValidationPanel levelId={levelId} onClose={() => setIsValidating(false)} />
        </Suspense>
      )}
      <div className="app-row">
        {canOpenEditor() && (
          <LinkButton size="small" aria-describedby={titleId} href={hrefOf({ screen: 'editor', levelId })}>
            {t('own.edit')}
          </LinkButton>
        )}
        {isReady && !isValidating && (
          <ActionButton size="small" aria-describedby={titleId} onPress={() => setIsValidating(true)}>
            {t('own.prove')}
          </ActionButton>
        )}
        <ActionButton
          size="small"
          aria-describedby={titleId}
          onPress={() => void downloadLevelZip(services.storage, levelId)}
        >
          {t('own.export')}
        </ActionButton>
        <DeleteButton levelId={levelId} />
      </div>
    </>
  );
}

/** A button that deletes the level after confirmation. */
function DeleteButton({ levelId }: { readonly levelId: string }) {
  const { t } = useTranslation('app');
  const services = useServices();
  const title = useLevelTitle(levelId);
  const [isConfirming, setIsConfirming] = useState(false);
  return (
    <>
      <ActionButton size="small" aria-describedby={`level-${levelId}`} onPress={() => setIsConfirming(true)}>
        {t('own.delete')}
      </ActionButton>
      {isConfirming && (
        <ConfirmDialog
          title={t('own.deleteTitle')}
          body={t('own.deleteBody', { level: title })}
          confirm={t('own.delete')}
          onCancel={() => setIsConfirming(false)}
          onConfirm={() => {
            setIsConfirming(false);
            void closeAndDeleteLevel(services, levelId).then(() => {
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
async function closeAndDeleteLevel(
  services: Parameters<typeof deleteCustomLevel>[0],
  levelId: string,
): Promise<void> {
  const { archiveLevelRun } = await import('../../game/level-runs.ts');
  await archiveLevelRun(services, levelId, () => deleteCustomLevel(services, levelId));
}
