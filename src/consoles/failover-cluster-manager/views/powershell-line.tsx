import copy from 'copy-to-clipboard';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { Button } from '#ui';
import { type Activity, isActivityRunning } from '../model/task-runner.ts';

/** Shows the PowerShell that does the same as the latest action. */
export function PowerShellLine({ activity, world }: { activity: Activity | null; world: World }): ReactNode {
  const { t } = useTranslation('consoles-failover');
  const line = activity?.line;
  return (
    <div className="fcm-line">
      <p role="status">
        {typeof line === 'string' && activity !== null ? (
          <>
            {t(isActivityRunning(world, activity) ? 'line.running' : 'line.label', { node: activity.node })}{' '}
            <code>{line}</code>
          </>
        ) : (
          t(line === null ? 'line.none' : 'line.empty')
        )}
      </p>
      {typeof line === 'string' && <Button onPress={() => void copy(line)}>{t('line.copy')}</Button>}
    </div>
  );
}
