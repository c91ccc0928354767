import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { toChallengeId } from '#session/activities';
import { findSandboxId } from '../../platform/routes/sandbox-ids.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { FileButton } from '../../shell/controls/file-button.tsx';

/** Imports a progress file or a save. The import code loads only after a file is selected. */
export function ImportButton({ className }: { readonly className?: string }) {
  const { t } = useTranslation('app');
  const services = useServices();
  const [message, setMessage] = useState<{ readonly kind: 'done' | 'error'; readonly text: string } | null>(
    null,
  );
  const handleFile = async (file: File) => {
    const { readImportFileText } = await import('./read-import.ts');
    const text = await readImportFileText(file);
    if (!text.ok) {
      setMessage({ kind: 'error', text: text.error });
      return;
    }
    const { importSaveOrProgress } = await import('./import-file.ts');
    const result = await importSaveOrProgress(text.value, services);
    if (result.kind === 'run') {
      const { levelId } = result;
      const sandboxId = findSandboxId(levelId);
      const challengeId = toChallengeId(levelId);
      if (sandboxId !== null) navigate({ screen: 'sandbox', sandboxId });
      else if (challengeId !== null) navigate({ screen: 'year', levelId: challengeId, isRun: true });
      else
        navigate(result.hasEnded ? { screen: 'debrief', levelId } : { screen: 'play', levelId, seed: null });
      return;
    }
    setMessage({ kind: result.kind === 'progress' ? 'done' : 'error', text: result.text });
  };
  return (
    <>
      <FileButton
        className={className}
        accept={['application/json', '.json']}
        onSelect={([file]) => void handleFile(file)}
      >
        {t('import.button')}
      </FileButton>
      {message !== null && (
        <p
          className="app-notice"
          data-kind={message.kind}
          role={message.kind === 'error' ? 'alert' : 'status'}
        >
          {message.text}
        </p>
      )}
    </>
  );
}
