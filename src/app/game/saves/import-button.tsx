import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { FileButton } from '../../shell/controls/file-button.tsx';
import type { ImportResult } from './import-file.ts';
import { getRunRoute } from './run-route.ts';

type Message = Extract<ImportResult, { text: string }> | { readonly kind: 'working'; readonly text: string };

/** Imports a progress file, a save or exam evidence. The import code loads only after a file is selected. */
export function ImportButton({ className }: { readonly className?: string }) {
  const { t } = useTranslation('app');
  const services = useServices();
  const [message, setMessage] = useState<Message | null>(null);
  const show = (result: ImportResult) => {
    if (result.kind === 'run') navigate(getRunRoute(result.levelId, result.hasEnded));
    else if (result.kind === 'evidence')
      navigate({ screen: 'practice', path: [result.examId, result.number] });
    else setMessage(result);
  };
  const handleFile = async (file: File) => {
    setMessage({ kind: 'working', text: t('import.working') });
    const { readImportFileText } = await import('./read-import.ts');
    const text = await readImportFileText(file);
    if (!text.ok) return show({ kind: 'refused', text: text.error });
    const { importSaveOrProgress } = await import('./import-file.ts');
    show(await importSaveOrProgress(text.value, services));
  };
  const showFailure = () => show({ kind: 'refused', text: t('import.failed') });
  const isError = message?.kind === 'refused';
  return (
    <>
      <FileButton
        className={className}
        accept={['application/json', '.json']}
        onSelect={([file]) => void handleFile(file).catch(showFailure)}
      >
        {t('import.button')}
      </FileButton>
      {message !== null && (
        <div
          className="app-notice app-import-result"
          data-kind={isError ? 'error' : message.kind === 'working' ? undefined : 'done'}
          role={isError ? 'alert' : 'status'}
        >
          <p>{message.text}</p>
          {message.kind === 'archived' && (
            <ActionButton
              kind="primary"
              autoFocus
              onPress={() => void message.open().then(show, showFailure)}
            >
              {t('import.openRun')}
            </ActionButton>
          )}
        </div>
      )}
    </>
  );
}
