import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, ExchangeVirtualServer, StorageGroup, Verdict } from '#domain';
import { CheckBox } from '#ui';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { RejectionOrWarnings } from './warning-notes.tsx';

/** The state of the "Enable circular logging" check box. */
export interface CircularLoggingSetting {
  readonly isEnabled: boolean;
  readonly change: (isEnabled: boolean) => void;
  readonly verdict: Verdict;
  /** Saves the setting. Returns false if the engine rejects it. */
  readonly apply: () => boolean;
}

/** Manages the circular logging setting of an existing storage group (D-5). */
export function useCircularLogging(
  evs: ExchangeVirtualServer,
  group: StorageGroup | null,
  node: string,
  commands: CommandRunner,
): CircularLoggingSetting {
  const saved = group?.circularLogging === true;
  const [isEnabled, change] = useState(saved);
  const command: Command = {
    type: 'setStorageGroupProperties',
    node,
    server: evs.name,
    storageGroup: group?.name ?? '',
    circularLogging: isEnabled,
  };
  const apply = () => isEnabled === saved || commands.submit(command).ok;
  return { isEnabled, change, verdict: commands.query(command), apply };
}

export function CircularLoggingField({ setting }: { setting: CircularLoggingSetting }): ReactNode {
  const { t } = useTranslation('consoles-esm');
  return (
    <>
      <CheckBox isChecked={setting.isEnabled} onChange={setting.change}>
        {t('group.circular')}
      </CheckBox>
      <RejectionOrWarnings verdict={setting.verdict} />
    </>
  );
}
