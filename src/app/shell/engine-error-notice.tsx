import { useTranslation } from 'react-i18next';
import { createStore, useStore } from '../platform/store/external-store.ts';
import { ActionButton } from './controls/button.tsx';
import { ReportProblemButton } from './problem/report-button.tsx';

interface ShownError {
  readonly during: 'command' | 'advance' | 'report';
  readonly cause: Error;
}

/** The latest error that the engine of the open game has thrown, until the user closes the notice. */
export const engineErrorStore = createStore<ShownError | null>(null);

export function EngineErrorNotice() {
  const error = useStore(engineErrorStore);
  return error && <Notice error={error} />;
}

/** A separate component, because its texts are loaded only with a game. */
function Notice({ error }: { readonly error: ShownError }) {
  const { t } = useTranslation(['room', 'app']);
  return (
    <div className="app-notice app-new-build app-engine-error" role="alert">
      <p>{t(`engineError.${error.during}`)}</p>
      <p>
        {t('engineError.details')} <span lang="en">{error.cause.message}</span>
      </p>
      <div className="app-row">
        <ReportProblemButton size="small" problem={{ error: error.cause }} />
        <ActionButton size="small" onPress={() => engineErrorStore.set(null)}>
          {t('app:shell.close')}
        </ActionButton>
      </div>
    </div>
  );
}
